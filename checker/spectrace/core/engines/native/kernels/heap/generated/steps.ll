; made from 437df728fd6cac0d70c4ed11b4120cfb07662ca30448b8e9ffd3170db53f42fb
; by Numba 0.68.1, llvmlite 0.50.0, Python 3.11; python tests/generate_kernels.py writes it again
declare ptr @llvm.frameaddress.p0(i32 immarg)
define i64 @run(i64 %0, i64 %1) nounwind {
  %3 = add i64 %0, 40
  %4 = inttoptr i64 %3 to ptr
  %5 = load i64, ptr %4, align 8
  %6 = icmp eq i64 %5, 0
  br i1 %6, label %7, label %58
7:
  %8 = add i64 %0, 32
  %9 = inttoptr i64 %8 to ptr
  %10 = load i64, ptr %9, align 8
  %11 = add i64 %10, 64
  %12 = inttoptr i64 %11 to ptr
  %13 = load i64, ptr %12, align 8
  %14 = icmp eq i64 %13, 0
  br i1 %14, label %16, label %15
15:
  store i64 2, ptr %4, align 8
  br label %58
16:
  %17 = shl nsw i64 %1, 7
  %18 = add i64 %0, 2097688
  %19 = add i64 %18, %17
  %20 = inttoptr i64 %19 to ptr
  %21 = load i64, ptr %20, align 8
  %22 = add nsw i64 %21, 1
  store i64 %22, ptr %20, align 8
  %23 = add i64 %10, 224
  %24 = inttoptr i64 %23 to ptr
  %25 = load i64, ptr %24, align 8
  %26 = shl i64 %1, 3
  %27 = add i64 %25, %26
  %28 = inttoptr i64 %27 to ptr
  %29 = load i64, ptr %28, align 8
  %30 = add i64 %0, 48
  %31 = inttoptr i64 %30 to ptr
  %32 = load i64, ptr %31, align 8
  %33 = icmp eq i64 %29, 0
  br i1 %33, label %52, label %34
34:
  %35 = add i64 %0, 120
  %36 = inttoptr i64 %35 to ptr
  %37 = load i64, ptr %36, align 8
  %38 = icmp slt i64 %32, %37
  br i1 %38, label %39, label %52
39:
  %40 = tail call ptr @llvm.frameaddress.p0(i32 0)
  %41 = ptrtoint ptr %40 to i64
  %42 = add i64 %0, 128
  %43 = inttoptr i64 %42 to ptr
  %44 = load i64, ptr %43, align 8
  %45 = icmp slt i64 %44, %41
  br i1 %45, label %46, label %52
46:
  %47 = inttoptr i64 %29 to ptr
  %48 = tail call i64 %47(i64 %0)
  %49 = load i64, ptr %4, align 8
  %50 = icmp eq i64 %49, 1
  br i1 %50, label %51, label %58
51:
  store i64 %32, ptr %31, align 8
  br label %52
52:
  store i64 2, ptr %4, align 8
  %53 = add i64 %10, 240
  %54 = inttoptr i64 %53 to ptr
  %55 = load i64, ptr %54, align 8
  %56 = inttoptr i64 %55 to ptr
  %57 = tail call i64 %56(i64 %0, i64 %1)
  br label %58
58:
  %59 = phi i64 [ %57, %52 ], [ 0, %15 ], [ 0, %2 ], [ %48, %46 ]
  ret i64 %59
}
define i64 @remember(i64 %0, i64 %1, i64 %2, i64 %3, i64 %4, i64 %5, i64 %6) nounwind {
  %8 = icmp eq i64 %2, 0
  br i1 %8, label %9, label %38
9:
  %10 = add i64 %0, 32
  %11 = inttoptr i64 %10 to ptr
  %12 = load i64, ptr %11, align 8
  %13 = add i64 %12, 232
  %14 = inttoptr i64 %13 to ptr
  %15 = load i64, ptr %14, align 8
  %16 = shl i64 %1, 3
  %17 = add i64 %15, %16
  %18 = inttoptr i64 %17 to ptr
  %19 = load atomic i64, ptr %18 acquire, align 8
  %20 = icmp eq i64 %19, 0
  br i1 %20, label %21, label %32
21:
  %22 = add i64 %0, 88
  %23 = inttoptr i64 %22 to ptr
  %24 = load i64, ptr %23, align 8
  %25 = inttoptr i64 %24 to ptr
  %26 = tail call i64 %25(i64 %0, i64 %1)
  %27 = add i64 %0, 40
  %28 = inttoptr i64 %27 to ptr
  %29 = load i64, ptr %28, align 8
  %30 = icmp eq i64 %29, 0
  br i1 %30, label %31, label %575
31:
  store atomic i64 %26, ptr %18 release, align 8
  br label %32
32:
  %33 = phi i64 [ %26, %31 ], [ %19, %9 ]
  %34 = add nsw i64 %0, 2097664
  %35 = shl nsw i64 %1, 7
  %36 = add nsw i64 %34, %35
  %37 = inttoptr i64 %36 to ptr
  store i64 %33, ptr %37, align 8
  br label %575
38:
  %39 = add nsw i64 %0, 2097664
  %40 = shl nsw i64 %1, 7
  %41 = add nsw i64 %39, %40
  %42 = add i64 %41, 32
  %43 = inttoptr i64 %42 to ptr
  %44 = load i64, ptr %43, align 8
  %45 = icmp sgt i64 %44, 0
  %46 = and i64 %44, 63
  %47 = icmp eq i64 %46, 0
  %48 = and i1 %45, %47
  br i1 %48, label %49, label %84
49:
  %50 = add i64 %0, 32
  %51 = inttoptr i64 %50 to ptr
  %52 = load i64, ptr %51, align 8
  %53 = add i64 %52, 176
  %54 = inttoptr i64 %53 to ptr
  %55 = load i64, ptr %54, align 8
  %56 = add i64 %52, 184
  %57 = inttoptr i64 %56 to ptr
  %58 = load i64, ptr %57, align 8
  %59 = add i64 %0, 160
  %60 = inttoptr i64 %55 to ptr
  %61 = tail call i64 %60(i64 %58, i64 %59)
  %62 = inttoptr i64 %59 to ptr
  %63 = load i64, ptr %62, align 8
  %64 = add i64 %0, 168
  %65 = inttoptr i64 %64 to ptr
  %66 = load i64, ptr %65, align 8
  %67 = load i64, ptr %51, align 8
  %68 = add i64 %67, 176
  %69 = inttoptr i64 %68 to ptr
  %70 = load i64, ptr %69, align 8
  %71 = add i64 %67, 184
  %72 = inttoptr i64 %71 to ptr
  %73 = load i64, ptr %72, align 8
  %74 = inttoptr i64 %70 to ptr
  %75 = tail call i64 %74(i64 %73, i64 %59)
  %76 = load i64, ptr %62, align 8
  %77 = mul nsw i64 %76, 1000000000
  %78 = load i64, ptr %65, align 8
  %79 = add nsw i64 %77, %78
  %80 = shl nsw i64 %79, 1
  %81 = mul i64 %63, -1000000000
  %82 = sub i64 %81, %66
  %83 = add i64 %82, %80
  br label %84
84:
  %85 = phi i64 [ %83, %49 ], [ 0, %38 ]
  %86 = icmp eq i64 %2, 4
  %87 = xor i64 %3, -7046029254386353131
  %88 = zext i64 %87 to i128
  %89 = xor i64 %4, -2960836687051489901
  %90 = zext i64 %89 to i128
  %91 = mul nuw i128 %90, %88
  br i1 %86, label %515, label %526
92:
  %93 = phi i64 [ %529, %526 ], [ %525, %515 ]
  %94 = add i64 %0, 336
  %95 = inttoptr i64 %94 to ptr
  %96 = load i64, ptr %95, align 8
  %97 = icmp eq i64 %96, 0
  br i1 %97, label %155, label %98
98:
  %99 = add i64 %41, 80
  %100 = inttoptr i64 %99 to ptr
  %101 = load i64, ptr %100, align 8
  %102 = icmp sgt i64 %101, -1
  %103 = and i64 %93, 139611588448485376
  %104 = icmp eq i64 %103, 0
  %105 = select i1 %102, i1 true, i1 %104
  br i1 %105, label %530, label %155
106:
  %107 = inttoptr i64 %546 to ptr
  %108 = load atomic i64, ptr %107 acquire, align 8
  %109 = add i64 %546, 32
  %110 = inttoptr i64 %109 to ptr
  %111 = load atomic i64, ptr %110 acquire, align 8
  %112 = and i64 %108, 524287
  %113 = xor i64 %112, %1
  %114 = and i64 %111, 4294967295
  %115 = xor i64 %114, %6
  %116 = or i64 %115, %113
  %117 = add i64 %546, 8
  %118 = inttoptr i64 %117 to ptr
  %119 = load atomic i64, ptr %118 acquire, align 8
  %120 = xor i64 %119, %3
  %121 = or i64 %116, %120
  %122 = add i64 %546, 16
  %123 = inttoptr i64 %122 to ptr
  %124 = load atomic i64, ptr %123 acquire, align 8
  %125 = xor i64 %124, %4
  %126 = or i64 %121, %125
  %127 = add i64 %546, 24
  %128 = inttoptr i64 %127 to ptr
  %129 = load atomic i64, ptr %128 acquire, align 8
  %130 = xor i64 %129, %5
  %131 = or i64 %126, %130
  %132 = load atomic i64, ptr %107 acquire, align 8
  %133 = xor i64 %132, %108
  %134 = or i64 %131, %133
  %135 = add i64 %41, 72
  %136 = inttoptr i64 %135 to ptr
  %137 = load i64, ptr %136, align 8
  %138 = icmp eq i64 %137, 0
  br i1 %138, label %147, label %139
139:
  %140 = icmp eq i64 %134, 0
  %141 = add nsw i64 %137, -80
  %142 = select i1 %140, i64 %141, i64 -80
  %143 = load i64, ptr %100, align 8
  %144 = add nsw i64 %143, %142
  %145 = tail call i64 @llvm.smax.i64(i64 %144, i64 -8192)
  %146 = tail call i64 @llvm.smin.i64(i64 %145, i64 8192)
  store i64 %146, ptr %100, align 8
  br label %147
147:
  %148 = icmp ne i64 %134, 0
  %149 = lshr i64 %111, 32
  %150 = icmp eq i64 %149, 0
  %151 = select i1 %148, i1 true, i1 %150
  br i1 %151, label %155, label %152
152:
  %153 = add i64 %0, 40
  %154 = inttoptr i64 %153 to ptr
  br label %211
155:
  %156 = phi i1 [ true, %92 ], [ false, %147 ], [ true, %530 ], [ true, %98 ]
  %157 = phi i64 [ 0, %92 ], [ %546, %147 ], [ 0, %530 ], [ 0, %98 ]
  %158 = add i64 %0, 40
  %159 = inttoptr i64 %158 to ptr
  %160 = load i64, ptr %159, align 8
  %161 = icmp eq i64 %160, 0
  br i1 %161, label %162, label %575
162:
  %163 = add i64 %0, 32
  %164 = inttoptr i64 %163 to ptr
  %165 = load i64, ptr %164, align 8
  %166 = add i64 %165, 64
  %167 = inttoptr i64 %166 to ptr
  %168 = load i64, ptr %167, align 8
  %169 = icmp eq i64 %168, 0
  br i1 %169, label %171, label %170
170:
  store i64 2, ptr %159, align 8
  br label %575
171:
  %172 = add i64 %41, 24
  %173 = inttoptr i64 %172 to ptr
  %174 = load i64, ptr %173, align 8
  %175 = add nsw i64 %174, 1
  store i64 %175, ptr %173, align 8
  %176 = add i64 %165, 224
  %177 = inttoptr i64 %176 to ptr
  %178 = load i64, ptr %177, align 8
  %179 = shl i64 %1, 3
  %180 = add i64 %178, %179
  %181 = inttoptr i64 %180 to ptr
  %182 = load i64, ptr %181, align 8
  %183 = add i64 %0, 48
  %184 = inttoptr i64 %183 to ptr
  %185 = load i64, ptr %184, align 8
  %186 = icmp eq i64 %182, 0
  br i1 %186, label %205, label %187
187:
  %188 = add i64 %0, 120
  %189 = inttoptr i64 %188 to ptr
  %190 = load i64, ptr %189, align 8
  %191 = icmp slt i64 %185, %190
  br i1 %191, label %192, label %205
192:
  %193 = tail call ptr @llvm.frameaddress.p0(i32 0)
  %194 = ptrtoint ptr %193 to i64
  %195 = add i64 %0, 128
  %196 = inttoptr i64 %195 to ptr
  %197 = load i64, ptr %196, align 8
  %198 = icmp slt i64 %197, %194
  br i1 %198, label %199, label %205
199:
  %200 = inttoptr i64 %182 to ptr
  %201 = tail call i64 %200(i64 %0)
  %202 = load i64, ptr %159, align 8
  %203 = icmp eq i64 %202, 1
  br i1 %203, label %204, label %218
204:
  store i64 %185, ptr %184, align 8
  br label %205
205:
  store i64 2, ptr %159, align 8
  %206 = add i64 %165, 240
  %207 = inttoptr i64 %206 to ptr
  %208 = load i64, ptr %207, align 8
  %209 = inttoptr i64 %208 to ptr
  %210 = tail call i64 %209(i64 %0, i64 %1)
  br label %211
211:
  %212 = phi ptr [ %159, %205 ], [ %154, %152 ]
  %213 = phi i1 [ %156, %205 ], [ false, %152 ]
  %214 = phi i64 [ %157, %205 ], [ %546, %152 ]
  %215 = phi i1 [ true, %205 ], [ false, %152 ]
  %216 = phi i64 [ %210, %205 ], [ %149, %152 ]
  %217 = load i64, ptr %212, align 8
  br label %218
218:
  %219 = phi i64 [ %217, %211 ], [ %202, %199 ]
  %220 = phi i1 [ %213, %211 ], [ %156, %199 ]
  %221 = phi i64 [ %214, %211 ], [ %157, %199 ]
  %222 = phi i1 [ %215, %211 ], [ true, %199 ]
  %223 = phi i64 [ %216, %211 ], [ %201, %199 ]
  %224 = icmp eq i64 %219, 0
  br i1 %224, label %225, label %575
225:
  %226 = icmp eq i64 %85, 0
  br i1 %226, label %254, label %227
227:
  %228 = add i64 %0, 32
  %229 = inttoptr i64 %228 to ptr
  %230 = load i64, ptr %229, align 8
  %231 = add i64 %230, 176
  %232 = inttoptr i64 %231 to ptr
  %233 = load i64, ptr %232, align 8
  %234 = add i64 %230, 184
  %235 = inttoptr i64 %234 to ptr
  %236 = load i64, ptr %235, align 8
  %237 = add i64 %0, 160
  %238 = inttoptr i64 %233 to ptr
  %239 = tail call i64 %238(i64 %236, i64 %237)
  %240 = inttoptr i64 %237 to ptr
  %241 = load i64, ptr %240, align 8
  %242 = mul nsw i64 %241, 1000000000
  %243 = add i64 %0, 168
  %244 = inttoptr i64 %243 to ptr
  %245 = load i64, ptr %244, align 8
  %246 = sub i64 %245, %85
  %247 = add i64 %246, %242
  %248 = tail call i64 @llvm.smax.i64(i64 %247, i64 1)
  %249 = tail call i64 @llvm.umin.i64(i64 %248, i64 20000)
  %250 = add i64 %41, 48
  %251 = inttoptr i64 %250 to ptr
  %252 = load i64, ptr %251, align 8
  %253 = add nsw i64 %249, %252
  store i64 %253, ptr %251, align 8
  br i1 %222, label %548, label %278
254:
  %255 = xor i1 %222, true
  %256 = or i1 %220, %255
  br i1 %256, label %278, label %257
257:
  %258 = inttoptr i64 %221 to ptr
  %259 = load atomic i64, ptr %258 acquire, align 8
  %260 = and i64 %259, -262145
  %261 = or i64 %259, 262144
  %262 = cmpxchg ptr %258, i64 %260, i64 %261 acq_rel acquire, align 8
  %263 = extractvalue { i64, i1 } %262, 1
  br i1 %263, label %264, label %278
264:
  %265 = add i64 %221, 8
  %266 = inttoptr i64 %265 to ptr
  store atomic i64 %3, ptr %266 release, align 8
  %267 = add i64 %221, 16
  %268 = inttoptr i64 %267 to ptr
  store atomic i64 %4, ptr %268 release, align 8
  %269 = add i64 %221, 24
  %270 = inttoptr i64 %269 to ptr
  store atomic i64 %5, ptr %270 release, align 8
  %271 = shl i64 %223, 32
  %272 = or i64 %271, %6
  %273 = add i64 %221, 32
  %274 = inttoptr i64 %273 to ptr
  store atomic i64 %272, ptr %274 release, align 8
  %275 = and i64 %259, -524288
  %276 = add nsw i64 %275, 524288
  %277 = or i64 %276, %1
  store atomic i64 %277, ptr %258 release, align 8
  br label %278
278:
  %279 = load i64, ptr %43, align 8
  %280 = add nsw i64 %279, 1
  store i64 %280, ptr %43, align 8
  %281 = shl nsw i64 %2, 3
  %282 = mul nsw i64 %280, %281
  %283 = add i64 %41, 8
  %284 = inttoptr i64 %283 to ptr
  %285 = load i64, ptr %284, align 8
  %286 = shl nsw i64 %285, 1
  %287 = icmp sgt i64 %282, %286
  br i1 %287, label %288, label %469
288:
  %289 = icmp sgt i64 %279, 8190
  %290 = icmp eq i64 %285, 0
  %291 = or i1 %289, %290
  br i1 %291, label %410, label %292
292:
  %293 = add i64 %0, 152
  %294 = inttoptr i64 %293 to ptr
  %295 = load i64, ptr %294, align 8
  %296 = add i64 %0, 344
  %297 = inttoptr i64 %296 to ptr
  %298 = load i64, ptr %297, align 8
  %299 = icmp slt i64 %295, %298
  br i1 %299, label %410, label %469
300:
  %301 = shl nsw i64 %452, 2
  %302 = icmp sge i64 %443, %301
  br label %307
303:
  %304 = icmp sge i64 %443, %452
  %305 = icmp slt i64 %419, 1024
  %306 = select i1 %304, i1 true, i1 %305
  br label %307
307:
  %308 = phi i1 [ %302, %300 ], [ %306, %303 ]
  store i64 0, ptr %43, align 8
  store i64 0, ptr %437, align 8
  store i64 0, ptr %428, align 8
  %309 = load i64, ptr %421, align 8
  store i64 %309, ptr %424, align 8
  %310 = inttoptr i64 %41 to ptr
  %311 = load i64, ptr %310, align 8
  %312 = icmp eq i64 %311, 0
  br i1 %312, label %313, label %350
313:
  %314 = add i64 %0, 32
  %315 = inttoptr i64 %314 to ptr
  %316 = load i64, ptr %315, align 8
  %317 = load i64, ptr %284, align 8
  %318 = add nsw i64 %317, %281
  %319 = shl nsw i64 %2, 9
  %320 = tail call i64 @llvm.smin.i64(i64 %319, i64 65536)
  %321 = add i64 %0, 136
  %322 = inttoptr i64 %321 to ptr
  %323 = load i64, ptr %322, align 8
  %324 = add i64 %320, -1
  %325 = add i64 %324, %323
  %326 = sub i64 0, %320
  %327 = and i64 %325, %326
  %328 = or disjoint i64 %319, 64
  %329 = add i64 %327, %328
  %330 = add i64 %0, 144
  %331 = inttoptr i64 %330 to ptr
  %332 = load i64, ptr %331, align 8
  %333 = icmp sgt i64 %329, %332
  br i1 %333, label %464, label %334
334:
  store i64 %329, ptr %322, align 8
  %335 = load i64, ptr %454, align 8
  %336 = add i64 %335, %328
  store i64 %336, ptr %454, align 8
  store i64 %327, ptr %310, align 8
  %337 = mul i64 %2, 504
  store i64 %337, ptr %284, align 8
  %338 = icmp sgt i64 %318, 65535
  br i1 %338, label %339, label %464
339:
  %340 = add i64 %316, 152
  %341 = inttoptr i64 %340 to ptr
  %342 = load i64, ptr %341, align 8
  %343 = add i64 %316, 160
  %344 = inttoptr i64 %343 to ptr
  %345 = load i64, ptr %344, align 8
  %346 = inttoptr i64 %342 to ptr
  %347 = tail call i64 %346(i64 %0, i64 %318, i64 %345)
  %348 = load i64, ptr %454, align 8
  %349 = sub nsw i64 %348, %318
  store i64 %349, ptr %454, align 8
  br label %464
350:
  %351 = add i64 %41, 56
  %352 = inttoptr i64 %351 to ptr
  %353 = load i64, ptr %352, align 8
  %354 = icmp eq i64 %353, 0
  br i1 %354, label %356, label %355
355:
  store i64 %353, ptr %284, align 8
  store i64 0, ptr %352, align 8
  br label %464
356:
  br i1 %308, label %357, label %398
357:
  %358 = shl nsw i64 %419, 2
  %359 = add i64 %0, 32
  %360 = inttoptr i64 %359 to ptr
  %361 = load i64, ptr %360, align 8
  %362 = load i64, ptr %284, align 8
  %363 = add nsw i64 %362, %281
  %364 = mul nsw i64 %358, %281
  %365 = tail call i64 @llvm.smin.i64(i64 %364, i64 65536)
  %366 = add i64 %0, 136
  %367 = inttoptr i64 %366 to ptr
  %368 = load i64, ptr %367, align 8
  %369 = add i64 %365, -1
  %370 = add i64 %369, %368
  %371 = sub i64 0, %365
  %372 = and i64 %370, %371
  %373 = add i64 %364, %358
  %374 = add i64 %372, %373
  %375 = icmp sgt i64 %419, 1048576
  br i1 %375, label %464, label %376
376:
  %377 = add i64 %0, 144
  %378 = inttoptr i64 %377 to ptr
  %379 = load i64, ptr %378, align 8
  %380 = icmp sgt i64 %374, %379
  br i1 %380, label %464, label %381
381:
  store i64 %374, ptr %367, align 8
  %382 = load i64, ptr %454, align 8
  %383 = add i64 %382, %373
  store i64 %383, ptr %454, align 8
  store i64 %372, ptr %310, align 8
  %384 = sub nsw i64 %364, %281
  store i64 %384, ptr %284, align 8
  %385 = icmp sgt i64 %363, 65535
  br i1 %385, label %386, label %464
386:
  %387 = add i64 %361, 152
  %388 = inttoptr i64 %387 to ptr
  %389 = load i64, ptr %388, align 8
  %390 = add nsw i64 %311, %0
  %391 = add i64 %361, 160
  %392 = inttoptr i64 %391 to ptr
  %393 = load i64, ptr %392, align 8
  %394 = inttoptr i64 %389 to ptr
  %395 = tail call i64 %394(i64 %390, i64 %363, i64 %393)
  %396 = load i64, ptr %454, align 8
  %397 = sub nsw i64 %396, %363
  store i64 %397, ptr %454, align 8
  br label %464
398:
  %399 = mul nsw i64 %435, %426
  %400 = add nsw i64 %426, %280
  %401 = icmp slt i64 %411, 32769
  br i1 %401, label %460, label %402
402:
  %403 = icmp samesign ult i64 %411, 131073
  br i1 %403, label %460, label %404
404:
  %405 = icmp samesign ult i64 %411, 524289
  %406 = select i1 %405, i64 90, i64 180
  br label %460
407:
  %408 = load i64, ptr %284, align 8
  store i64 %408, ptr %352, align 8
  store i64 0, ptr %284, align 8
  %409 = mul nsw i64 %280, -32
  store i64 %409, ptr %43, align 8
  br label %464
410:
  %411 = add nsw i64 %285, %281
  %412 = sdiv i64 %411, %281
  %413 = srem i64 %411, %281
  %414 = xor i64 %413, %281
  %415 = icmp slt i64 %414, 0
  %416 = icmp ne i64 %413, 0
  %417 = and i1 %416, %415
  %418 = sext i1 %417 to i64
  %419 = add i64 %412, %418
  %420 = add i64 %41, 16
  %421 = inttoptr i64 %420 to ptr
  %422 = load i64, ptr %421, align 8
  %423 = add i64 %41, 64
  %424 = inttoptr i64 %423 to ptr
  %425 = load i64, ptr %424, align 8
  %426 = sub nsw i64 %422, %425
  %427 = add i64 %41, 48
  %428 = inttoptr i64 %427 to ptr
  %429 = load i64, ptr %428, align 8
  %430 = shl nsw i64 %429, 6
  %431 = tail call i64 @llvm.smax.i64(i64 %280, i64 1)
  %432 = sdiv i64 %430, %431
  %433 = srem i64 %430, %431
  %434 = ashr i64 %433, 63
  %435 = add i64 %434, %432
  %436 = add i64 %41, 40
  %437 = inttoptr i64 %436 to ptr
  %438 = load i64, ptr %437, align 8
  %439 = shl nsw i64 %438, 5
  %440 = tail call i64 @llvm.smin.i64(i64 %280, i64 %439)
  %441 = ashr i64 %426, 4
  %442 = add nsw i64 %441, %280
  %443 = mul nsw i64 %440, %435
  %444 = icmp slt i64 %411, 8193
  br i1 %444, label %450, label %445
445:
  %446 = icmp samesign ult i64 %411, 32769
  br i1 %446, label %450, label %447
447:
  %448 = icmp samesign ult i64 %411, 131073
  %449 = select i1 %448, i64 90, i64 180
  br label %450
450:
  %451 = phi i64 [ %449, %447 ], [ 12, %410 ], [ 30, %445 ]
  %452 = mul nsw i64 %451, %442
  %453 = add i64 %0, 152
  %454 = inttoptr i64 %453 to ptr
  %455 = load i64, ptr %454, align 8
  %456 = add i64 %0, 344
  %457 = inttoptr i64 %456 to ptr
  %458 = load i64, ptr %457, align 8
  %459 = icmp slt i64 %455, %458
  br i1 %459, label %303, label %300
460:
  %461 = phi i64 [ %406, %404 ], [ 12, %398 ], [ 30, %402 ]
  %462 = mul nsw i64 %461, %400
  %463 = icmp slt i64 %399, %462
  br i1 %463, label %407, label %464
464:
  %465 = load i64, ptr %310, align 8
  %466 = icmp eq i64 %465, 0
  br i1 %466, label %575, label %467
467:
  %468 = load i64, ptr %284, align 8
  br label %469
469:
  %470 = phi i64 [ %468, %467 ], [ %285, %278 ], [ %285, %292 ]
  %471 = icmp ne i64 %470, 0
  %472 = and i64 %93, 8935141660703064064
  %473 = icmp eq i64 %472, 0
  %474 = select i1 %471, i1 %473, i1 false
  br i1 %474, label %477, label %475
475:
  %476 = inttoptr i64 %41 to ptr
  br label %508
477:
  %478 = add nsw i64 %470, %281
  %479 = inttoptr i64 %41 to ptr
  %480 = load i64, ptr %479, align 8
  %481 = ashr i64 %93, 32
  %482 = shl nsw i64 %2, 5
  %483 = sdiv i64 %478, %482
  %484 = srem i64 %478, %482
  %485 = xor i64 %484, %482
  %486 = icmp slt i64 %485, 0
  %487 = icmp ne i64 %484, 0
  %488 = and i1 %487, %486
  %489 = sext i1 %488 to i64
  %490 = add i64 %483, 4611686018427387903
  %491 = add i64 %490, %489
  %492 = and i64 %491, %481
  %493 = shl i64 %492, 2
  %494 = add i64 %478, %0
  %495 = add i64 %494, %480
  %496 = add i64 %495, %493
  %497 = inttoptr i64 %496 to ptr
  %498 = load i32, ptr %497, align 4
  %499 = trunc i64 %93 to i32
  %500 = icmp eq i32 %498, %499
  br i1 %500, label %501, label %506
501:
  %502 = add i64 %41, 40
  %503 = inttoptr i64 %502 to ptr
  %504 = load i64, ptr %503, align 8
  %505 = add nsw i64 %504, 1
  store i64 %505, ptr %503, align 8
  br label %506
506:
  store i32 %499, ptr %497, align 4
  %507 = load i64, ptr %284, align 8
  br label %508
508:
  %509 = phi ptr [ %476, %475 ], [ %479, %506 ]
  %510 = phi i64 [ %470, %475 ], [ %507, %506 ]
  %511 = load i64, ptr %509, align 8
  %512 = add nsw i64 %511, %0
  %513 = and i64 %510, %93
  %514 = add nsw i64 %512, %513
  br i1 %86, label %557, label %563
515:
  %516 = xor i64 %5, -6884282663029611473
  %517 = zext i64 %516 to i128
  %518 = xor i64 %6, -7046029254386353131
  %519 = zext i64 %518 to i128
  %520 = mul nuw i128 %519, %517
  %521 = xor i128 %520, %91
  %522 = lshr i128 %521, 64
  %523 = xor i128 %91, %522
  %524 = xor i128 %523, %520
  %525 = trunc i128 %524 to i64
  br label %92
526:
  %527 = lshr i128 %91, 64
  %528 = xor i128 %527, %91
  %529 = trunc i128 %528 to i64
  br label %92
530:
  %531 = xor i64 %93, -7046029254386353131
  %532 = xor i64 %1, -2960836687051489901
  %533 = zext i64 %531 to i128
  %534 = zext i64 %532 to i128
  %535 = mul nuw i128 %533, %534
  %536 = lshr i128 %535, 64
  %537 = xor i128 %536, %535
  %538 = trunc i128 %537 to i64
  %539 = and i64 %538, 4294967295
  %540 = mul nsw i64 %539, %96
  %541 = ashr i64 %540, 32
  %542 = add i64 %0, 328
  %543 = inttoptr i64 %542 to ptr
  %544 = load i64, ptr %543, align 8
  %545 = mul nsw i64 %541, 40
  %546 = add nsw i64 %544, %545
  %547 = icmp eq i64 %546, 0
  br i1 %547, label %155, label %106
548:
  %549 = add i64 %41, 72
  %550 = inttoptr i64 %549 to ptr
  %551 = load i64, ptr %550, align 8
  %552 = icmp eq i64 %551, 0
  %553 = select i1 %552, i64 %249, i64 %551
  %554 = mul nsw i64 %553, 3
  %555 = add nsw i64 %554, %249
  %556 = ashr i64 %555, 2
  store i64 %556, ptr %550, align 8
  br label %254
557:
  %558 = add i64 %514, 8
  %559 = inttoptr i64 %558 to ptr
  store i64 %4, ptr %559, align 8
  %560 = add i64 %514, 16
  %561 = inttoptr i64 %560 to ptr
  store i64 %5, ptr %561, align 8
  %562 = add i64 %514, 24
  br label %566
563:
  %564 = add i64 %281, -8
  %565 = add i64 %564, %514
  br label %566
566:
  %567 = phi i64 [ %565, %563 ], [ %562, %557 ]
  %568 = phi i64 [ %4, %563 ], [ %6, %557 ]
  %569 = inttoptr i64 %567 to ptr
  store i64 %568, ptr %569, align 8
  %570 = inttoptr i64 %514 to ptr
  store i64 %3, ptr %570, align 8
  %571 = trunc i64 %223 to i32
  %572 = add i64 %281, -4
  %573 = add i64 %572, %514
  %574 = inttoptr i64 %573 to ptr
  store i32 %571, ptr %574, align 4
  br label %575
575:
  %576 = phi i64 [ %223, %566 ], [ %223, %464 ], [ 0, %218 ], [ 0, %170 ], [ 0, %155 ], [ %33, %32 ], [ 0, %21 ]
  ret i64 %576
}
define noundef i64 @emit(i64 %0) nounwind {
  %2 = add i64 %0, 40
  %3 = inttoptr i64 %2 to ptr
  %4 = load i64, ptr %3, align 8
  %5 = icmp eq i64 %4, 0
  br i1 %5, label %6, label %439
6:
  %7 = add i64 %0, 32
  %8 = inttoptr i64 %7 to ptr
  %9 = load i64, ptr %8, align 8
  %10 = add i64 %0, 200
  %11 = inttoptr i64 %10 to ptr
  %12 = load i64, ptr %11, align 8
  %13 = add i64 %0, 176
  %14 = inttoptr i64 %13 to ptr
  %15 = load i64, ptr %14, align 8
  %16 = add i64 %0, 184
  %17 = inttoptr i64 %16 to ptr
  %18 = load i64, ptr %17, align 8
  %19 = add i64 %0, 72
  %20 = inttoptr i64 %19 to ptr
  %21 = load i64, ptr %20, align 8
  %22 = add i64 %0, 272
  %23 = inttoptr i64 %22 to ptr
  %24 = load i64, ptr %23, align 8
  %25 = add i64 %0, 240
  %26 = inttoptr i64 %25 to ptr
  %27 = load i64, ptr %26, align 8
  %28 = add nsw i64 %27, %21
  store i64 %28, ptr %26, align 8
  %29 = add i64 %0, 80
  %30 = inttoptr i64 %29 to ptr
  %31 = load i64, ptr %30, align 8
  %32 = shl i64 %31, 3
  %33 = add i64 %32, %24
  %34 = inttoptr i64 %33 to ptr
  %35 = load i64, ptr %34, align 8
  %36 = add nsw i64 %35, %21
  store i64 %36, ptr %34, align 8
  %37 = icmp eq i64 %12, 0
  br i1 %37, label %172, label %38
38:
  %39 = add i64 %9, 408
  %40 = inttoptr i64 %39 to ptr
  %41 = load i64, ptr %40, align 8
  %42 = icmp eq i64 %41, 0
  br i1 %42, label %172, label %43
43:
  %44 = add i64 %9, 328
  %45 = inttoptr i64 %44 to ptr
  %46 = load i64, ptr %45, align 8
  %47 = icmp sgt i64 %46, 3
  br i1 %47, label %48, label %119
48:
  %49 = tail call i64 @llvm.usub.sat.i64(i64 %46, i64 12)
  %50 = icmp samesign ult i64 %46, 13
  br i1 %50, label %84, label %51
51:
  %52 = phi i64 [ %81, %51 ], [ 0, %48 ]
  %53 = phi i64 [ %82, %51 ], [ 0, %48 ]
  %54 = shl nsw i64 %53, 3
  %55 = add nsw i64 %54, %12
  %56 = add nsw i64 %54, %15
  %57 = inttoptr i64 %55 to ptr
  %58 = load <4 x i64>, ptr %57, align 8
  %59 = add i64 %55, 32
  %60 = inttoptr i64 %59 to ptr
  %61 = load <4 x i64>, ptr %60, align 8
  %62 = add i64 %55, 64
  %63 = inttoptr i64 %62 to ptr
  %64 = load <4 x i64>, ptr %63, align 8
  %65 = inttoptr i64 %56 to ptr
  %66 = load <4 x i64>, ptr %65, align 8
  %67 = add i64 %56, 32
  %68 = inttoptr i64 %67 to ptr
  %69 = load <4 x i64>, ptr %68, align 8
  %70 = add i64 %56, 64
  %71 = inttoptr i64 %70 to ptr
  %72 = load <4 x i64>, ptr %71, align 8
  %73 = icmp ne <4 x i64> %58, %66
  %74 = icmp ne <4 x i64> %61, %69
  %75 = or <4 x i1> %73, %74
  %76 = icmp ne <4 x i64> %64, %72
  %77 = or <4 x i1> %75, %76
  %78 = bitcast <4 x i1> %77 to i4
  %79 = icmp ne i4 %78, 0
  %80 = zext i1 %79 to i64
  %81 = or i64 %52, %80
  %82 = add nuw nsw i64 %53, 12
  %83 = icmp slt i64 %82, %49
  br i1 %83, label %51, label %84
84:
  %85 = phi i64 [ 0, %48 ], [ %81, %51 ]
  %86 = shl nsw i64 %49, 3
  %87 = add nsw i64 %86, %12
  %88 = add nsw i64 %86, %15
  %89 = sub nsw i64 %46, %49
  %90 = add nsw i64 %89, -4
  %91 = inttoptr i64 %87 to ptr
  %92 = load <4 x i64>, ptr %91, align 8
  %93 = shl i64 %90, 2
  %94 = and i64 %93, -8
  %95 = add i64 %94, %87
  %96 = inttoptr i64 %95 to ptr
  %97 = load <4 x i64>, ptr %96, align 8
  %98 = shl i64 %90, 3
  %99 = add i64 %98, %87
  %100 = inttoptr i64 %99 to ptr
  %101 = load <4 x i64>, ptr %100, align 8
  %102 = inttoptr i64 %88 to ptr
  %103 = load <4 x i64>, ptr %102, align 8
  %104 = add i64 %94, %88
  %105 = inttoptr i64 %104 to ptr
  %106 = load <4 x i64>, ptr %105, align 8
  %107 = add i64 %98, %88
  %108 = inttoptr i64 %107 to ptr
  %109 = load <4 x i64>, ptr %108, align 8
  %110 = icmp ne <4 x i64> %92, %103
  %111 = icmp ne <4 x i64> %97, %106
  %112 = or <4 x i1> %110, %111
  %113 = icmp ne <4 x i64> %101, %109
  %114 = or <4 x i1> %112, %113
  %115 = bitcast <4 x i1> %114 to i4
  %116 = icmp ne i4 %115, 0
  %117 = zext i1 %116 to i64
  %118 = or i64 %85, %117
  br label %411
119:
  %120 = and i64 %46, 2
  %121 = icmp eq i64 %120, 0
  br i1 %121, label %130, label %122
122:
  %123 = inttoptr i64 %12 to ptr
  %124 = load <2 x i64>, ptr %123, align 8
  %125 = inttoptr i64 %15 to ptr
  %126 = load <2 x i64>, ptr %125, align 8
  %127 = icmp ne <2 x i64> %124, %126
  %128 = bitcast <2 x i1> %127 to i2
  %129 = zext i2 %128 to i64
  br label %130
130:
  %131 = phi i64 [ %129, %122 ], [ 0, %119 ]
  %132 = phi i64 [ 16, %122 ], [ 0, %119 ]
  %133 = and i64 %46, 1
  %134 = icmp eq i64 %133, 0
  br i1 %134, label %411, label %135
135:
  %136 = add i64 %132, %12
  %137 = inttoptr i64 %136 to ptr
  %138 = load i64, ptr %137, align 8
  %139 = add i64 %132, %15
  %140 = inttoptr i64 %139 to ptr
  %141 = load i64, ptr %140, align 8
  %142 = icmp ne i64 %138, %141
  %143 = zext i1 %142 to i64
  %144 = or i64 %131, %143
  br label %411
145:
  %146 = add i64 %0, 264
  %147 = inttoptr i64 %146 to ptr
  %148 = load i64, ptr %147, align 8
  %149 = add i64 %0, 280
  %150 = inttoptr i64 %149 to ptr
  %151 = load i64, ptr %150, align 8
  %152 = or i64 %151, %148
  %153 = add i64 %0, 256
  %154 = inttoptr i64 %153 to ptr
  %155 = load i64, ptr %154, align 8
  %156 = or i64 %152, %155
  %157 = icmp eq i64 %156, 0
  br i1 %157, label %158, label %439
158:
  store i64 1, ptr %147, align 8
  %159 = add i64 %9, 288
  %160 = inttoptr i64 %159 to ptr
  %161 = load i64, ptr %160, align 8
  %162 = icmp eq i64 %161, 0
  br i1 %162, label %439, label %163
163:
  %164 = add i64 %0, 88
  %165 = inttoptr i64 %164 to ptr
  %166 = load i64, ptr %165, align 8
  %167 = inttoptr i64 %166 to ptr
  %168 = tail call i64 %167(i64 %0, i64 %161)
  %169 = and i64 %168, -257
  %170 = icmp eq i64 %169, 2
  br i1 %170, label %439, label %171
171:
  store i64 2, ptr %3, align 8
  br label %439
172:
  %173 = add i64 %0, 56
  %174 = inttoptr i64 %173 to ptr
  store i64 %15, ptr %174, align 8
  %175 = add i64 %0, 64
  %176 = inttoptr i64 %175 to ptr
  store i64 %18, ptr %176, align 8
  %177 = add i64 %9, 296
  %178 = inttoptr i64 %177 to ptr
  %179 = load i64, ptr %178, align 8
  %180 = icmp eq i64 %179, 0
  br i1 %180, label %425, label %414
181:
  store i64 %12, ptr %174, align 8
  store i64 %15, ptr %176, align 8
  %182 = add i64 %9, 304
  %183 = inttoptr i64 %182 to ptr
  %184 = load i64, ptr %183, align 8
  %185 = icmp eq i64 %184, 0
  br i1 %185, label %189, label %428
186:
  %187 = xor i1 %426, true
  %188 = and i1 %37, %187
  br i1 %188, label %189, label %334
189:
  %190 = load i64, ptr %8, align 8
  %191 = add i64 %0, 232
  %192 = inttoptr i64 %191 to ptr
  %193 = load i64, ptr %192, align 8
  %194 = add nsw i64 %193, 1
  store i64 %194, ptr %192, align 8
  %195 = add i64 %0, 216
  %196 = inttoptr i64 %195 to ptr
  %197 = load i64, ptr %196, align 8
  %198 = icmp slt i64 %193, %197
  br i1 %198, label %199, label %339
199:
  %200 = add i64 %190, 336
  %201 = inttoptr i64 %200 to ptr
  %202 = load i64, ptr %201, align 8
  %203 = add i64 %190, 328
  %204 = inttoptr i64 %203 to ptr
  %205 = load i64, ptr %204, align 8
  %206 = add i64 %0, 208
  %207 = inttoptr i64 %206 to ptr
  %208 = load i64, ptr %207, align 8
  %209 = shl i64 %193, 3
  %210 = add nsw i64 %205, %202
  %211 = mul nsw i64 %210, %209
  %212 = add nsw i64 %211, %208
  %213 = shl nsw i64 %202, 3
  %214 = add nsw i64 %212, %213
  %215 = icmp sgt i64 %205, 3
  br i1 %215, label %216, label %227
216:
  %217 = phi i64 [ %224, %216 ], [ 0, %199 ]
  %218 = shl nsw i64 %217, 3
  %219 = add nsw i64 %218, %15
  %220 = add nsw i64 %218, %214
  %221 = inttoptr i64 %219 to ptr
  %222 = load <4 x i64>, ptr %221, align 8
  %223 = inttoptr i64 %220 to ptr
  store <4 x i64> %222, ptr %223, align 8
  %224 = add nuw nsw i64 %217, 4
  %225 = add nuw nsw i64 %217, 8
  %226 = icmp sgt i64 %225, %205
  br i1 %226, label %227, label %216
227:
  %228 = phi i64 [ 0, %199 ], [ %224, %216 ]
  %229 = and i64 %205, 2
  %230 = icmp eq i64 %229, 0
  br i1 %230, label %239, label %231
231:
  %232 = shl nsw i64 %228, 3
  %233 = add nsw i64 %232, %15
  %234 = add nsw i64 %232, %214
  %235 = inttoptr i64 %233 to ptr
  %236 = load <2 x i64>, ptr %235, align 8
  %237 = inttoptr i64 %234 to ptr
  store <2 x i64> %236, ptr %237, align 8
  %238 = add nsw i64 %228, 2
  br label %239
239:
  %240 = phi i64 [ %238, %231 ], [ %228, %227 ]
  %241 = and i64 %205, 1
  %242 = icmp eq i64 %241, 0
  br i1 %242, label %250, label %243
243:
  %244 = shl i64 %240, 3
  %245 = add i64 %244, %15
  %246 = inttoptr i64 %245 to ptr
  %247 = load i64, ptr %246, align 8
  %248 = add i64 %244, %214
  %249 = inttoptr i64 %248 to ptr
  store i64 %247, ptr %249, align 8
  br label %250
250:
  %251 = add i64 %0, 224
  %252 = inttoptr i64 %251 to ptr
  %253 = load i64, ptr %252, align 8
  %254 = icmp eq i64 %253, 0
  br i1 %254, label %259, label %255
255:
  %256 = load i64, ptr %30, align 8
  %257 = add i64 %253, %209
  %258 = inttoptr i64 %257 to ptr
  store i64 %256, ptr %258, align 8
  br label %259
259:
  %260 = icmp eq i64 %202, 0
  br i1 %260, label %339, label %261
261:
  %262 = load i64, ptr %8, align 8
  %263 = add i64 %262, 320
  %264 = inttoptr i64 %263 to ptr
  %265 = load i64, ptr %264, align 8
  %266 = add i64 %262, 312
  %267 = inttoptr i64 %266 to ptr
  %268 = load i64, ptr %267, align 8
  %269 = add i64 %262, 368
  %270 = inttoptr i64 %269 to ptr
  %271 = load i64, ptr %270, align 8
  %272 = icmp eq i64 %271, 0
  br i1 %272, label %292, label %273
273:
  %274 = add i64 %0, 192
  %275 = inttoptr i64 %274 to ptr
  %276 = load i64, ptr %275, align 8
  %277 = shl i64 %265, 2
  %278 = add i64 %277, %15
  %279 = inttoptr i64 %278 to ptr
  %280 = load i32, ptr %279, align 4
  %281 = add i64 %276, %277
  %282 = inttoptr i64 %281 to ptr
  store i32 %280, ptr %282, align 4
  %283 = add i64 %262, 352
  %284 = inttoptr i64 %283 to ptr
  %285 = load i64, ptr %284, align 8
  %286 = add i64 %262, 360
  %287 = inttoptr i64 %286 to ptr
  %288 = load i64, ptr %287, align 8
  %289 = or i64 %288, %268
  %290 = inttoptr i64 %285 to ptr
  %291 = tail call i64 %290(i64 %0, i64 %15, i64 %276, i64 %289)
  br label %292
292:
  %293 = phi i64 [ %276, %273 ], [ %15, %261 ]
  %294 = icmp eq i64 %268, 0
  br i1 %294, label %313, label %295
295:
  %296 = load i64, ptr %17, align 8
  store i64 %293, ptr %174, align 8
  store i64 %296, ptr %176, align 8
  %297 = add i64 %0, 48
  %298 = inttoptr i64 %297 to ptr
  %299 = load i64, ptr %298, align 8
  %300 = add i64 %0, 88
  %301 = inttoptr i64 %300 to ptr
  %302 = load i64, ptr %301, align 8
  %303 = inttoptr i64 %302 to ptr
  %304 = tail call i64 %303(i64 %0, i64 %268)
  %305 = load i64, ptr %3, align 8
  %306 = icmp eq i64 %305, 0
  br i1 %306, label %307, label %311
307:
  %308 = load i64, ptr %298, align 8
  %309 = sub nsw i64 %308, %299
  %310 = ashr i64 %309, 2
  br label %311
311:
  %312 = phi i64 [ %310, %307 ], [ 0, %295 ]
  store i64 %299, ptr %298, align 8
  br label %313
313:
  %314 = phi i64 [ %312, %311 ], [ %265, %292 ]
  %315 = phi i64 [ %299, %311 ], [ %293, %292 ]
  %316 = add i64 %262, 336
  %317 = inttoptr i64 %316 to ptr
  %318 = load i64, ptr %317, align 8
  %319 = shl i64 %318, 3
  %320 = add i64 %212, -8
  %321 = add i64 %320, %319
  %322 = inttoptr i64 %321 to ptr
  store i64 0, ptr %322, align 8
  %323 = icmp slt i64 %314, 1
  br i1 %323, label %339, label %324
324:
  %325 = phi i64 [ %326, %324 ], [ 0, %313 ]
  %326 = add nuw nsw i64 %325, 1
  %327 = shl i64 %325, 2
  %328 = add i64 %327, %315
  %329 = inttoptr i64 %328 to ptr
  %330 = load i32, ptr %329, align 4
  %331 = add i64 %327, %212
  %332 = inttoptr i64 %331 to ptr
  store i32 %330, ptr %332, align 4
  %333 = icmp eq i64 %314, %326
  br i1 %333, label %339, label %324
334:
  %335 = add i64 %0, 248
  %336 = inttoptr i64 %335 to ptr
  %337 = load i64, ptr %336, align 8
  %338 = add nsw i64 %337, %21
  store i64 %338, ptr %336, align 8
  br label %339
339:
  %340 = phi i1 [ false, %334 ], [ true, %189 ], [ true, %259 ], [ true, %313 ], [ true, %324 ]
  %341 = add i64 %0, 280
  %342 = inttoptr i64 %341 to ptr
  %343 = load i64, ptr %342, align 8
  %344 = icmp eq i64 %343, 0
  br i1 %344, label %345, label %392
345:
  %346 = add i64 %0, 256
  %347 = inttoptr i64 %346 to ptr
  %348 = load i64, ptr %347, align 8
  %349 = icmp eq i64 %348, 0
  br i1 %349, label %350, label %392
350:
  store i64 %15, ptr %174, align 8
  store i64 %18, ptr %176, align 8
  br i1 %340, label %367, label %351
351:
  %352 = add i64 %9, 272
  %353 = inttoptr i64 %352 to ptr
  %354 = load i64, ptr %353, align 8
  %355 = icmp eq i64 %354, 0
  br i1 %355, label %367, label %356
356:
  %357 = add i64 %0, 88
  %358 = inttoptr i64 %357 to ptr
  %359 = load i64, ptr %358, align 8
  %360 = inttoptr i64 %359 to ptr
  %361 = tail call i64 %360(i64 %0, i64 %354)
  %362 = and i64 %361, -257
  %363 = icmp eq i64 %362, 2
  br i1 %363, label %365, label %364
364:
  store i64 2, ptr %3, align 8
  br label %365
365:
  %366 = icmp eq i64 %361, 258
  br label %367
367:
  %368 = phi i1 [ true, %350 ], [ %366, %365 ], [ true, %351 ]
  br i1 %37, label %370, label %369
369:
  store i64 %12, ptr %174, align 8
  store i64 %15, ptr %176, align 8
  br label %370
370:
  br i1 %368, label %371, label %388
371:
  %372 = select i1 %37, i64 280, i64 288
  %373 = add i64 %372, %9
  %374 = inttoptr i64 %373 to ptr
  %375 = load i64, ptr %374, align 8
  %376 = icmp eq i64 %375, 0
  br i1 %376, label %392, label %377
377:
  %378 = add i64 %0, 88
  %379 = inttoptr i64 %378 to ptr
  %380 = load i64, ptr %379, align 8
  %381 = inttoptr i64 %380 to ptr
  %382 = tail call i64 %381(i64 %0, i64 %375)
  %383 = and i64 %382, -257
  %384 = icmp eq i64 %383, 2
  br i1 %384, label %386, label %385
385:
  store i64 2, ptr %3, align 8
  br label %386
386:
  %387 = icmp eq i64 %382, 258
  br i1 %387, label %392, label %388
388:
  %389 = load i64, ptr %3, align 8
  %390 = icmp eq i64 %389, 0
  br i1 %390, label %391, label %392
391:
  store i64 1, ptr %347, align 8
  br label %392
392:
  br i1 %37, label %394, label %393
393:
  store i64 %12, ptr %174, align 8
  store i64 %15, ptr %176, align 8
  br label %439
394:
  store i64 %15, ptr %174, align 8
  store i64 %18, ptr %176, align 8
  %395 = load i64, ptr %3, align 8
  %396 = icmp eq i64 %395, 0
  br i1 %396, label %397, label %439
397:
  %398 = add i64 %0, 256
  %399 = inttoptr i64 %398 to ptr
  %400 = load i64, ptr %399, align 8
  %401 = icmp eq i64 %400, 0
  br i1 %401, label %402, label %410
402:
  %403 = add i64 %0, 232
  %404 = inttoptr i64 %403 to ptr
  %405 = load i64, ptr %404, align 8
  %406 = add i64 %0, 216
  %407 = inttoptr i64 %406 to ptr
  %408 = load i64, ptr %407, align 8
  %409 = icmp sgt i64 %405, %408
  br i1 %409, label %410, label %439
410:
  store i64 4, ptr %3, align 8
  br label %439
411:
  %412 = phi i64 [ %118, %84 ], [ %144, %135 ], [ %131, %130 ]
  %413 = icmp eq i64 %412, 0
  br i1 %413, label %145, label %172
414:
  %415 = add i64 %0, 88
  %416 = inttoptr i64 %415 to ptr
  %417 = load i64, ptr %416, align 8
  %418 = inttoptr i64 %417 to ptr
  %419 = tail call i64 %418(i64 %0, i64 %179)
  %420 = and i64 %419, -257
  %421 = icmp eq i64 %420, 2
  br i1 %421, label %423, label %422
422:
  store i64 2, ptr %3, align 8
  br label %423
423:
  %424 = icmp ne i64 %419, 258
  br label %425
425:
  %426 = phi i1 [ %424, %423 ], [ false, %172 ]
  %427 = or i1 %37, %426
  br i1 %427, label %186, label %181
428:
  %429 = add i64 %0, 88
  %430 = inttoptr i64 %429 to ptr
  %431 = load i64, ptr %430, align 8
  %432 = inttoptr i64 %431 to ptr
  %433 = tail call i64 %432(i64 %0, i64 %184)
  %434 = and i64 %433, -257
  %435 = icmp eq i64 %434, 2
  br i1 %435, label %437, label %436
436:
  store i64 2, ptr %3, align 8
  br label %437
437:
  %438 = icmp eq i64 %433, 258
  br i1 %438, label %189, label %334
439:
  ret i64 0
}
define internal fastcc void @0(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3, i64 %4) nounwind {
  %6 = add i64 %1, 32
  %7 = inttoptr i64 %6 to ptr
  %8 = load i64, ptr %7, align 8
  %9 = icmp eq i64 %2, 0
  br i1 %9, label %16, label %10
10:
  %11 = add i64 %8, 336
  %12 = inttoptr i64 %11 to ptr
  %13 = load i64, ptr %12, align 8
  %14 = shl nsw i64 %13, 3
  %15 = add nsw i64 %14, %2
  br label %16
16:
  %17 = phi i64 [ %15, %10 ], [ 0, %5 ]
  %18 = add i64 %1, 200
  %19 = inttoptr i64 %18 to ptr
  store i64 %17, ptr %19, align 8
  %20 = add i64 %1, 208
  %21 = inttoptr i64 %20 to ptr
  store i64 %3, ptr %21, align 8
  %22 = add i64 %1, 216
  %23 = inttoptr i64 %22 to ptr
  store i64 %4, ptr %23, align 8
  %24 = add i64 %1, 40
  %25 = inttoptr i64 %24 to ptr
  store i64 0, ptr %25, align 8
  %26 = add i64 %1, 112
  %27 = inttoptr i64 %26 to ptr
  %28 = load i64, ptr %27, align 8
  %29 = add i64 %1, 48
  %30 = inttoptr i64 %29 to ptr
  store i64 %28, ptr %30, align 8
  %31 = tail call ptr @llvm.frameaddress.p0(i32 0)
  %32 = ptrtoint ptr %31 to i64
  %33 = load i64, ptr %7, align 8
  %34 = add i64 %33, 168
  %35 = inttoptr i64 %34 to ptr
  %36 = load i64, ptr %35, align 8
  %37 = sub nsw i64 %32, %36
  %38 = add i64 %1, 128
  %39 = inttoptr i64 %38 to ptr
  store i64 %37, ptr %39, align 8
  %40 = load i64, ptr %7, align 8
  %41 = load i64, ptr %19, align 8
  %42 = add i64 %1, 176
  %43 = inttoptr i64 %42 to ptr
  %44 = load i64, ptr %43, align 8
  %45 = icmp eq i64 %41, 0
  br i1 %45, label %46, label %58
46:
  %47 = add i64 %1, 184
  %48 = inttoptr i64 %47 to ptr
  %49 = load i64, ptr %48, align 8
  %50 = add i64 %1, 56
  %51 = inttoptr i64 %50 to ptr
  store i64 %44, ptr %51, align 8
  %52 = add i64 %1, 64
  %53 = inttoptr i64 %52 to ptr
  store i64 %49, ptr %53, align 8
  %54 = add i64 %40, 344
  %55 = inttoptr i64 %54 to ptr
  %56 = load i64, ptr %55, align 8
  %57 = icmp eq i64 %56, 0
  br i1 %57, label %86, label %67
58:
  %59 = add i64 %1, 56
  %60 = inttoptr i64 %59 to ptr
  store i64 %41, ptr %60, align 8
  %61 = add i64 %1, 64
  %62 = inttoptr i64 %61 to ptr
  store i64 %44, ptr %62, align 8
  %63 = add i64 %40, 344
  %64 = inttoptr i64 %63 to ptr
  %65 = load i64, ptr %64, align 8
  %66 = icmp eq i64 %65, 0
  br i1 %66, label %86, label %72
67:
  %68 = add i64 %40, 320
  %69 = inttoptr i64 %68 to ptr
  %70 = load i64, ptr %69, align 8
  %71 = shl i64 %70, 2
  br label %81
72:
  %73 = add i64 %40, 320
  %74 = inttoptr i64 %73 to ptr
  %75 = load i64, ptr %74, align 8
  %76 = shl i64 %75, 2
  %77 = add i64 %76, %41
  %78 = inttoptr i64 %77 to ptr
  %79 = load i32, ptr %78, align 4
  %80 = add i32 %79, 2
  br label %81
81:
  %82 = phi i64 [ %71, %67 ], [ %76, %72 ]
  %83 = phi i32 [ 3, %67 ], [ %80, %72 ]
  %84 = add i64 %82, %44
  %85 = inttoptr i64 %84 to ptr
  store i32 %83, ptr %85, align 4
  br label %86
86:
  %87 = add i64 %1, 72
  %88 = inttoptr i64 %87 to ptr
  store i64 1, ptr %88, align 8
  %89 = add i64 %1, 80
  %90 = inttoptr i64 %89 to ptr
  store i64 0, ptr %90, align 8
  %91 = add i64 %1, 232
  %92 = inttoptr i64 %91 to ptr
  store i64 0, ptr %92, align 8
  %93 = add i64 %1, 240
  %94 = inttoptr i64 %93 to ptr
  store i64 0, ptr %94, align 8
  %95 = add i64 %1, 248
  %96 = inttoptr i64 %95 to ptr
  store i64 0, ptr %96, align 8
  %97 = add i64 %1, 256
  %98 = inttoptr i64 %97 to ptr
  store i64 0, ptr %98, align 8
  %99 = add i64 %1, 264
  %100 = inttoptr i64 %99 to ptr
  store i64 0, ptr %100, align 8
  %101 = add i64 %40, 400
  %102 = inttoptr i64 %101 to ptr
  %103 = load i64, ptr %102, align 8
  %104 = icmp slt i64 %103, 1
  br i1 %104, label %190, label %105
105:
  %106 = add i64 %1, 272
  %107 = inttoptr i64 %106 to ptr
  br label %108
108:
  %109 = phi i64 [ 0, %105 ], [ %110, %108 ]
  %110 = add nuw nsw i64 %109, 1
  %111 = shl i64 %109, 3
  %112 = load i64, ptr %107, align 8
  %113 = add i64 %112, %111
  %114 = inttoptr i64 %113 to ptr
  store i64 0, ptr %114, align 8
  %115 = icmp eq i64 %110, %103
  br i1 %115, label %190, label %108
116:
  %117 = phi i8 [ %214, %205 ], [ 1, %190 ], [ 0, %118 ]
  store i8 %117, ptr %0, align 1
  ret void
118:
  %119 = add i64 %8, 64
  %120 = inttoptr i64 %119 to ptr
  %121 = load i64, ptr %120, align 8
  %122 = icmp eq i64 %121, 0
  br i1 %122, label %123, label %116
123:
  store i64 0, ptr %25, align 8
  %124 = load i64, ptr %27, align 8
  store i64 %124, ptr %30, align 8
  %125 = load i64, ptr %7, align 8
  %126 = add i64 %125, 168
  %127 = inttoptr i64 %126 to ptr
  %128 = load i64, ptr %127, align 8
  %129 = sub nsw i64 %32, %128
  store i64 %129, ptr %39, align 8
  %130 = load i64, ptr %7, align 8
  %131 = load i64, ptr %19, align 8
  %132 = load i64, ptr %43, align 8
  %133 = icmp eq i64 %131, 0
  br i1 %133, label %134, label %146
134:
  %135 = add i64 %1, 184
  %136 = inttoptr i64 %135 to ptr
  %137 = load i64, ptr %136, align 8
  %138 = add i64 %1, 56
  %139 = inttoptr i64 %138 to ptr
  store i64 %132, ptr %139, align 8
  %140 = add i64 %1, 64
  %141 = inttoptr i64 %140 to ptr
  store i64 %137, ptr %141, align 8
  %142 = add i64 %130, 344
  %143 = inttoptr i64 %142 to ptr
  %144 = load i64, ptr %143, align 8
  %145 = icmp eq i64 %144, 0
  br i1 %145, label %174, label %155
146:
  %147 = add i64 %1, 56
  %148 = inttoptr i64 %147 to ptr
  store i64 %131, ptr %148, align 8
  %149 = add i64 %1, 64
  %150 = inttoptr i64 %149 to ptr
  store i64 %132, ptr %150, align 8
  %151 = add i64 %130, 344
  %152 = inttoptr i64 %151 to ptr
  %153 = load i64, ptr %152, align 8
  %154 = icmp eq i64 %153, 0
  br i1 %154, label %174, label %160
155:
  %156 = add i64 %130, 320
  %157 = inttoptr i64 %156 to ptr
  %158 = load i64, ptr %157, align 8
  %159 = shl i64 %158, 2
  br label %169
160:
  %161 = add i64 %130, 320
  %162 = inttoptr i64 %161 to ptr
  %163 = load i64, ptr %162, align 8
  %164 = shl i64 %163, 2
  %165 = add i64 %164, %131
  %166 = inttoptr i64 %165 to ptr
  %167 = load i32, ptr %166, align 4
  %168 = add i32 %167, 2
  br label %169
169:
  %170 = phi i64 [ %159, %155 ], [ %164, %160 ]
  %171 = phi i32 [ 3, %155 ], [ %168, %160 ]
  %172 = add i64 %170, %132
  %173 = inttoptr i64 %172 to ptr
  store i32 %171, ptr %173, align 4
  br label %174
174:
  store i64 1, ptr %88, align 8
  store i64 0, ptr %90, align 8
  store i64 0, ptr %92, align 8
  store i64 0, ptr %94, align 8
  store i64 0, ptr %96, align 8
  store i64 0, ptr %98, align 8
  store i64 0, ptr %100, align 8
  %175 = add i64 %130, 400
  %176 = inttoptr i64 %175 to ptr
  %177 = load i64, ptr %176, align 8
  %178 = icmp slt i64 %177, 1
  br i1 %178, label %205, label %179
179:
  %180 = add i64 %1, 272
  %181 = inttoptr i64 %180 to ptr
  br label %182
182:
  %183 = phi i64 [ 0, %179 ], [ %184, %182 ]
  %184 = add nuw nsw i64 %183, 1
  %185 = shl i64 %183, 3
  %186 = load i64, ptr %181, align 8
  %187 = add i64 %186, %185
  %188 = inttoptr i64 %187 to ptr
  store i64 0, ptr %188, align 8
  %189 = icmp eq i64 %184, %177
  br i1 %189, label %205, label %182
190:
  %191 = select i1 %9, i64 256, i64 264
  %192 = add i64 %8, %191
  %193 = inttoptr i64 %192 to ptr
  %194 = load i64, ptr %193, align 8
  %195 = add i64 %1, 88
  %196 = inttoptr i64 %195 to ptr
  %197 = load i64, ptr %196, align 8
  %198 = inttoptr i64 %197 to ptr
  %199 = tail call i64 %198(i64 %1, i64 %194)
  %200 = load i64, ptr %25, align 8
  %201 = icmp ne i64 %200, 0
  %202 = and i64 %200, 4
  %203 = icmp eq i64 %202, 0
  %204 = and i1 %201, %203
  br i1 %204, label %118, label %116
205:
  store i64 2, ptr %25, align 8
  %206 = add i64 %8, 248
  %207 = inttoptr i64 %206 to ptr
  %208 = load i64, ptr %207, align 8
  %209 = inttoptr i64 %208 to ptr
  %210 = tail call i64 %209(i64 %1)
  %211 = load i64, ptr %25, align 8
  %212 = and i64 %211, 3
  %213 = icmp eq i64 %212, 0
  %214 = zext i1 %213 to i8
  br label %116
}
define i64 @list_steps(i64 %0, i64 %1, i64 %2, i64 %3) nounwind {
  %5 = alloca i8, align 1
  store i8 0, ptr %5, align 1
  call fastcc void @0(ptr %5, i64 %0, i64 %1, i64 %2, i64 %3)
  %6 = load i8, ptr %5, align 1
  %7 = icmp eq i8 %6, 0
  br i1 %7, label %12, label %8
8:
  %9 = add i64 %0, 232
  %10 = inttoptr i64 %9 to ptr
  %11 = load i64, ptr %10, align 8
  br label %12
12:
  %13 = phi i64 [ %11, %8 ], [ -1, %4 ]
  ret i64 %13
}
declare void @llvm.prefetch.p0(ptr readonly, i32 immarg, i32 immarg, i32 immarg)
define i64 @successors(i64 %0, i64 %1, i64 %2, i64 %3, i64 %4, i64 %5) nounwind {
  %7 = alloca i8, align 1
  %8 = add i64 %5, 8
  %9 = inttoptr i64 %8 to ptr
  %10 = load i64, ptr %9, align 8
  %11 = inttoptr i64 %5 to ptr
  store i64 0, ptr %11, align 8
  %12 = add i64 %10, 32
  %13 = inttoptr i64 %12 to ptr
  %14 = load i64, ptr %13, align 8
  %15 = add i64 %14, 328
  %16 = inttoptr i64 %15 to ptr
  %17 = load i64, ptr %16, align 8
  %18 = shl nsw i64 %17, 3
  %19 = add i64 %14, 336
  %20 = inttoptr i64 %19 to ptr
  %21 = load i64, ptr %20, align 8
  %22 = shl nsw i64 %21, 4
  %23 = add i64 %18, %0
  %24 = add i64 %23, %22
  %25 = add nsw i64 %24, %18
  %26 = xor i64 %25, %0
  %27 = icmp slt i64 %26, 4096
  br i1 %27, label %28, label %114
28:
  %29 = add i64 %14, 320
  %30 = inttoptr i64 %29 to ptr
  %31 = load i64, ptr %30, align 8
  %32 = icmp slt i64 %31, 1
  br i1 %32, label %114, label %33
33:
  %34 = phi i64 [ %35, %33 ], [ 0, %28 ]
  %35 = add nuw nsw i64 %34, 1
  %36 = shl i64 %34, 2
  %37 = add i64 %36, %24
  %38 = inttoptr i64 %37 to ptr
  %39 = load i32, ptr %38, align 4
  %40 = zext i32 %39 to i64
  %41 = and i64 %40, 3
  %42 = icmp eq i64 %41, 0
  %43 = shl nuw nsw i64 %40, 1
  %44 = select i1 %42, i64 %43, i64 0
  %45 = add nsw i64 %44, %14
  %46 = inttoptr i64 %45 to ptr
  tail call void @llvm.prefetch.p0(ptr %46, i32 0, i32 3, i32 1)
  %47 = add nsw i64 %45, 56
  %48 = inttoptr i64 %47 to ptr
  tail call void @llvm.prefetch.p0(ptr %48, i32 0, i32 3, i32 1)
  %49 = icmp eq i64 %31, %35
  br i1 %49, label %114, label %33
50:
  store i8 0, ptr %7, align 1
  call fastcc void @0(ptr %7, i64 %10, i64 %0, i64 %1, i64 %2)
  %51 = load i8, ptr %7, align 1
  %52 = icmp eq i8 %51, 0
  br i1 %52, label %53, label %61
53:
  %54 = add i64 %4, 24
  %55 = inttoptr i64 %54 to ptr
  store i64 1, ptr %55, align 8
  %56 = load i64, ptr %116, align 8
  %57 = or i64 %56, 4
  store i64 %57, ptr %116, align 8
  %58 = lshr i64 %56, 2
  %59 = and i64 %58, 1
  %60 = xor i64 %59, 1
  br label %66
61:
  %62 = add i64 %10, 232
  %63 = inttoptr i64 %62 to ptr
  %64 = load i64, ptr %63, align 8
  %65 = icmp sgt i64 %64, %2
  br i1 %65, label %133, label %72
66:
  %67 = phi i64 [ 8, %53 ], [ 24, %109 ]
  %68 = phi i64 [ %60, %53 ], [ 1, %109 ]
  %69 = phi i64 [ 0, %53 ], [ %64, %109 ]
  %70 = add i64 %67, %4
  %71 = inttoptr i64 %70 to ptr
  store i64 %68, ptr %71, align 8
  br label %133
72:
  %73 = add i64 %10, 240
  %74 = inttoptr i64 %73 to ptr
  %75 = load i64, ptr %74, align 8
  %76 = add i64 %10, 248
  %77 = inttoptr i64 %76 to ptr
  %78 = load i64, ptr %77, align 8
  %79 = add i64 %64, %78
  %80 = sub i64 %75, %79
  store i64 %80, ptr %11, align 8
  %81 = inttoptr i64 %4 to ptr
  %82 = load i64, ptr %81, align 8
  %83 = load i64, ptr %77, align 8
  %84 = add nsw i64 %83, %82
  store i64 %84, ptr %81, align 8
  %85 = load i64, ptr %13, align 8
  %86 = add i64 %85, 400
  %87 = inttoptr i64 %86 to ptr
  %88 = load i64, ptr %87, align 8
  %89 = icmp slt i64 %88, 1
  br i1 %89, label %93, label %90
90:
  %91 = add i64 %10, 272
  %92 = inttoptr i64 %91 to ptr
  br label %120
93:
  %94 = add i64 %10, 256
  %95 = inttoptr i64 %94 to ptr
  %96 = load i64, ptr %95, align 8
  %97 = icmp eq i64 %96, 0
  br i1 %97, label %106, label %98
98:
  %99 = load i64, ptr %116, align 8
  %100 = or i64 %99, 2
  store i64 %100, ptr %116, align 8
  %101 = and i64 %99, 2
  %102 = icmp eq i64 %101, 0
  br i1 %102, label %103, label %106
103:
  %104 = add i64 %4, 16
  %105 = inttoptr i64 %104 to ptr
  store i64 1, ptr %105, align 8
  br label %106
106:
  %107 = load i64, ptr %74, align 8
  %108 = icmp eq i64 %107, 0
  br i1 %108, label %109, label %133
109:
  %110 = load i64, ptr %116, align 8
  %111 = or i64 %110, 8
  store i64 %111, ptr %116, align 8
  %112 = and i64 %110, 8
  %113 = icmp eq i64 %112, 0
  br i1 %113, label %133, label %66
114:
  %115 = add i64 %10, 288
  %116 = inttoptr i64 %115 to ptr
  %117 = load i64, ptr %116, align 8
  %118 = and i64 %117, 4
  %119 = icmp eq i64 %118, 0
  br i1 %119, label %50, label %53
120:
  %121 = phi i64 [ 0, %90 ], [ %122, %120 ]
  %122 = add nuw nsw i64 %121, 1
  %123 = shl i64 %121, 3
  %124 = add i64 %123, %3
  %125 = inttoptr i64 %124 to ptr
  %126 = load i64, ptr %125, align 8
  %127 = load i64, ptr %92, align 8
  %128 = add i64 %127, %123
  %129 = inttoptr i64 %128 to ptr
  %130 = load i64, ptr %129, align 8
  %131 = add nsw i64 %130, %126
  store i64 %131, ptr %125, align 8
  %132 = icmp eq i64 %122, %88
  br i1 %132, label %93, label %120
133:
  %134 = phi i64 [ %64, %106 ], [ %64, %61 ], [ %64, %109 ], [ %69, %66 ]
  ret i64 %134
}
define i64 @screen(i64 %0, i64 %1, i64 %2, i64 %3) nounwind {
  %5 = add i64 %3, 8
  %6 = inttoptr i64 %5 to ptr
  %7 = load i64, ptr %6, align 8
  %8 = add i64 %7, 288
  %9 = inttoptr i64 %8 to ptr
  %10 = load i64, ptr %9, align 8
  %11 = and i64 %10, 1
  %12 = icmp eq i64 %11, 0
  br i1 %12, label %13, label %68
13:
  %14 = add i64 %7, 32
  %15 = inttoptr i64 %14 to ptr
  %16 = load i64, ptr %15, align 8
  %17 = add i64 %7, 40
  %18 = inttoptr i64 %17 to ptr
  store i64 0, ptr %18, align 8
  %19 = add i64 %7, 112
  %20 = inttoptr i64 %19 to ptr
  %21 = load i64, ptr %20, align 8
  %22 = add i64 %7, 48
  %23 = inttoptr i64 %22 to ptr
  store i64 %21, ptr %23, align 8
  %24 = tail call ptr @llvm.frameaddress.p0(i32 0)
  %25 = ptrtoint ptr %24 to i64
  %26 = load i64, ptr %15, align 8
  %27 = add i64 %26, 168
  %28 = inttoptr i64 %27 to ptr
  %29 = load i64, ptr %28, align 8
  %30 = sub nsw i64 %25, %29
  %31 = add i64 %7, 128
  %32 = inttoptr i64 %31 to ptr
  store i64 %30, ptr %32, align 8
  %33 = add i64 %16, 336
  %34 = inttoptr i64 %33 to ptr
  %35 = load i64, ptr %34, align 8
  %36 = shl nsw i64 %35, 3
  %37 = add nsw i64 %36, %0
  %38 = add i64 %7, 184
  %39 = inttoptr i64 %38 to ptr
  %40 = load i64, ptr %39, align 8
  %41 = add i64 %7, 56
  %42 = inttoptr i64 %41 to ptr
  store i64 %37, ptr %42, align 8
  %43 = add i64 %7, 64
  %44 = inttoptr i64 %43 to ptr
  store i64 %40, ptr %44, align 8
  %45 = add i64 %16, 272
  %46 = inttoptr i64 %45 to ptr
  %47 = load i64, ptr %46, align 8
  %48 = icmp eq i64 %47, 0
  br i1 %48, label %49, label %57
49:
  %50 = load i64, ptr %18, align 8
  %51 = icmp eq i64 %50, 0
  br i1 %51, label %68, label %52
52:
  %53 = load i64, ptr %9, align 8
  %54 = or i64 %53, 1
  store i64 %54, ptr %9, align 8
  %55 = and i64 %53, 1
  %56 = xor i64 %55, 1
  br label %68
57:
  %58 = add i64 %7, 88
  %59 = inttoptr i64 %58 to ptr
  %60 = load i64, ptr %59, align 8
  %61 = inttoptr i64 %60 to ptr
  %62 = tail call i64 %61(i64 %7, i64 %47)
  %63 = and i64 %62, -257
  %64 = icmp eq i64 %63, 2
  br i1 %64, label %66, label %65
65:
  store i64 2, ptr %18, align 8
  br label %66
66:
  %67 = icmp eq i64 %62, 258
  br i1 %67, label %49, label %52
68:
  %69 = phi i64 [ %56, %52 ], [ 0, %4 ], [ 0, %49 ]
  ret i64 %69
}
define i64 @complete_row(i64 %0, i64 %1) nounwind {
  %3 = add i64 %0, 40
  %4 = inttoptr i64 %3 to ptr
  store i64 0, ptr %4, align 8
  %5 = add i64 %0, 112
  %6 = inttoptr i64 %5 to ptr
  %7 = load i64, ptr %6, align 8
  %8 = add i64 %0, 48
  %9 = inttoptr i64 %8 to ptr
  store i64 %7, ptr %9, align 8
  %10 = tail call ptr @llvm.frameaddress.p0(i32 0)
  %11 = ptrtoint ptr %10 to i64
  %12 = add i64 %0, 32
  %13 = inttoptr i64 %12 to ptr
  %14 = load i64, ptr %13, align 8
  %15 = add i64 %14, 168
  %16 = inttoptr i64 %15 to ptr
  %17 = load i64, ptr %16, align 8
  %18 = sub nsw i64 %11, %17
  %19 = add i64 %0, 128
  %20 = inttoptr i64 %19 to ptr
  store i64 %18, ptr %20, align 8
  %21 = load i64, ptr %13, align 8
  %22 = add i64 %21, 336
  %23 = inttoptr i64 %22 to ptr
  %24 = load i64, ptr %23, align 8
  %25 = icmp eq i64 %24, 0
  br i1 %25, label %102, label %26
26:
  %27 = shl nsw i64 %24, 3
  %28 = add nsw i64 %27, %1
  %29 = add i64 %21, 320
  %30 = inttoptr i64 %29 to ptr
  %31 = load i64, ptr %30, align 8
  %32 = add i64 %21, 312
  %33 = inttoptr i64 %32 to ptr
  %34 = load i64, ptr %33, align 8
  %35 = add i64 %21, 368
  %36 = inttoptr i64 %35 to ptr
  %37 = load i64, ptr %36, align 8
  %38 = icmp eq i64 %37, 0
  br i1 %38, label %58, label %39
39:
  %40 = add i64 %0, 192
  %41 = inttoptr i64 %40 to ptr
  %42 = load i64, ptr %41, align 8
  %43 = shl i64 %31, 2
  %44 = add i64 %43, %28
  %45 = inttoptr i64 %44 to ptr
  %46 = load i32, ptr %45, align 4
  %47 = add i64 %42, %43
  %48 = inttoptr i64 %47 to ptr
  store i32 %46, ptr %48, align 4
  %49 = add i64 %21, 352
  %50 = inttoptr i64 %49 to ptr
  %51 = load i64, ptr %50, align 8
  %52 = add i64 %21, 360
  %53 = inttoptr i64 %52 to ptr
  %54 = load i64, ptr %53, align 8
  %55 = or i64 %54, %34
  %56 = inttoptr i64 %51 to ptr
  %57 = tail call i64 %56(i64 %0, i64 %28, i64 %42, i64 %55)
  br label %58
58:
  %59 = phi i64 [ %42, %39 ], [ %28, %26 ]
  %60 = icmp eq i64 %34, 0
  br i1 %60, label %83, label %61
61:
  %62 = add i64 %0, 184
  %63 = inttoptr i64 %62 to ptr
  %64 = load i64, ptr %63, align 8
  %65 = add i64 %0, 56
  %66 = inttoptr i64 %65 to ptr
  store i64 %59, ptr %66, align 8
  %67 = add i64 %0, 64
  %68 = inttoptr i64 %67 to ptr
  store i64 %64, ptr %68, align 8
  %69 = load i64, ptr %9, align 8
  %70 = add i64 %0, 88
  %71 = inttoptr i64 %70 to ptr
  %72 = load i64, ptr %71, align 8
  %73 = inttoptr i64 %72 to ptr
  %74 = tail call i64 %73(i64 %0, i64 %34)
  %75 = load i64, ptr %4, align 8
  %76 = icmp eq i64 %75, 0
  br i1 %76, label %77, label %81
77:
  %78 = load i64, ptr %9, align 8
  %79 = sub nsw i64 %78, %69
  %80 = ashr i64 %79, 2
  br label %81
81:
  %82 = phi i64 [ %80, %77 ], [ 0, %61 ]
  store i64 %69, ptr %9, align 8
  br label %83
83:
  %84 = phi i64 [ %69, %81 ], [ %59, %58 ]
  %85 = phi i64 [ %82, %81 ], [ %31, %58 ]
  %86 = load i64, ptr %23, align 8
  %87 = shl i64 %86, 3
  %88 = add i64 %1, -8
  %89 = add i64 %88, %87
  %90 = inttoptr i64 %89 to ptr
  store i64 0, ptr %90, align 8
  %91 = icmp slt i64 %85, 1
  br i1 %91, label %102, label %92
92:
  %93 = phi i64 [ %94, %92 ], [ 0, %83 ]
  %94 = add nuw nsw i64 %93, 1
  %95 = shl i64 %93, 2
  %96 = add i64 %95, %84
  %97 = inttoptr i64 %96 to ptr
  %98 = load i32, ptr %97, align 4
  %99 = add i64 %95, %1
  %100 = inttoptr i64 %99 to ptr
  store i32 %98, ptr %100, align 4
  %101 = icmp eq i64 %85, %94
  br i1 %101, label %102, label %92
102:
  %103 = load i64, ptr %4, align 8
  ret i64 %103
}
declare i64 @llvm.cttz.i64(i64, i1 immarg)
define i64 @collect_edges(i64 %0, ptr readonly %1, i64 %2, ptr %3, i64 %4, i64 %5, i64 %6, ptr %7, i64 %8, ptr writeonly %9, i64 %10, i64 %11) nounwind {
  %13 = alloca i8, align 1
  %14 = add i64 %0, 32
  %15 = inttoptr i64 %14 to ptr
  %16 = load i64, ptr %15, align 8
  %17 = add i64 %16, 336
  %18 = inttoptr i64 %17 to ptr
  %19 = load i64, ptr %18, align 8
  %20 = shl nsw i64 %19, 3
  %21 = add i64 %16, 328
  %22 = inttoptr i64 %21 to ptr
  %23 = load i64, ptr %22, align 8
  %24 = ptrtoint ptr %3 to i64
  %25 = add nsw i64 %8, -1
  %26 = icmp slt i64 %8, 2
  %27 = select i1 %26, i64 0, i64 %25
  %28 = icmp sgt i64 %27, 0
  br i1 %28, label %29, label %579
29:
  %30 = load i64, ptr %7, align 8
  %31 = getelementptr i8, ptr %1, i64 424
  %32 = load i64, ptr %31, align 8
  %33 = getelementptr i8, ptr %1, i64 64
  %34 = shl nsw i64 %5, 3
  %35 = add i64 %0, 232
  %36 = inttoptr i64 %35 to ptr
  %37 = add i64 %0, 112
  %38 = inttoptr i64 %37 to ptr
  %39 = icmp sgt i64 %32, 4
  %40 = add nsw i64 %32, -1
  %41 = icmp slt i64 %32, 2
  %42 = and i64 %40, -9223372036854775807
  %43 = icmp eq i64 %42, 1
  %44 = icmp ugt i64 %40, 1
  %45 = zext i1 %44 to i64
  %46 = zext i1 %43 to i64
  %47 = add nuw nsw i64 %46, %45
  %48 = and i64 %32, 1
  %49 = icmp eq i64 %48, 0
  %50 = shl i64 %40, 3
  %51 = tail call i64 @llvm.usub.sat.i64(i64 %32, i64 12)
  %52 = icmp sgt i64 %51, 0
  %53 = shl nsw i64 %51, 3
  %54 = sub nsw i64 %32, %51
  %55 = shl i64 %54, 2
  %56 = and i64 %55, -8
  %57 = add i64 %56, -16
  %58 = shl i64 %32, 3
  %59 = add i64 %58, -32
  %60 = getelementptr i8, ptr %1, i64 104
  %61 = getelementptr i8, ptr %1, i64 96
  %62 = icmp sgt i64 %32, 3
  %63 = and i64 %32, 2
  %64 = icmp eq i64 %63, 0
  %65 = add nsw i64 %54, -4
  %66 = shl i64 %65, 2
  %67 = and i64 %66, -8
  %68 = shl i64 %65, 3
  %69 = icmp eq i64 %11, 0
  %70 = shl nsw i64 %23, 3
  %71 = icmp sgt i64 %23, 3
  %72 = and i64 %23, 2
  %73 = icmp eq i64 %72, 0
  %74 = and i64 %23, 1
  %75 = icmp eq i64 %74, 0
  %76 = add i64 %0, 200
  %77 = inttoptr i64 %76 to ptr
  %78 = tail call i64 @llvm.usub.sat.i64(i64 %23, i64 12)
  %79 = icmp sgt i64 %78, 0
  %80 = shl nsw i64 %78, 3
  %81 = sub nsw i64 %23, %78
  %82 = add nsw i64 %81, -4
  %83 = shl i64 %82, 2
  %84 = and i64 %83, -8
  %85 = shl i64 %82, 3
  %86 = icmp eq i64 %47, 0
  %87 = select i1 %41, i1 true, i1 %86
  br label %88
88:
  %89 = phi i64 [ %30, %29 ], [ %306, %305 ]
  %90 = phi i64 [ 0, %29 ], [ %91, %305 ]
  %91 = add nuw nsw i64 %90, 1
  %92 = add nsw i64 %90, %6
  %93 = load i64, ptr %33, align 8
  %94 = mul nsw i64 %92, %34
  %95 = add nsw i64 %94, %93
  %96 = load i64, ptr %15, align 8
  %97 = add i64 %96, 328
  %98 = inttoptr i64 %97 to ptr
  %99 = load i64, ptr %98, align 8
  %100 = shl nsw i64 %99, 3
  %101 = add i64 %96, 336
  %102 = inttoptr i64 %101 to ptr
  %103 = load i64, ptr %102, align 8
  %104 = shl nsw i64 %103, 4
  %105 = add i64 %100, %95
  %106 = add i64 %105, %104
  %107 = add nsw i64 %106, %100
  %108 = xor i64 %107, %95
  %109 = icmp slt i64 %108, 4096
  br i1 %109, label %110, label %310
110:
  %111 = add i64 %96, 320
  %112 = inttoptr i64 %111 to ptr
  %113 = load i64, ptr %112, align 8
  %114 = icmp slt i64 %113, 1
  br i1 %114, label %310, label %115
115:
  %116 = phi i64 [ %117, %115 ], [ 0, %110 ]
  %117 = add nuw nsw i64 %116, 1
  %118 = shl i64 %116, 2
  %119 = add i64 %118, %106
  %120 = inttoptr i64 %119 to ptr
  %121 = load i32, ptr %120, align 4
  %122 = zext i32 %121 to i64
  %123 = and i64 %122, 3
  %124 = icmp eq i64 %123, 0
  %125 = shl nuw nsw i64 %122, 1
  %126 = select i1 %124, i64 %125, i64 0
  %127 = add nsw i64 %126, %96
  %128 = inttoptr i64 %127 to ptr
  tail call void @llvm.prefetch.p0(ptr %128, i32 0, i32 3, i32 1)
  %129 = add nsw i64 %127, 56
  %130 = inttoptr i64 %129 to ptr
  tail call void @llvm.prefetch.p0(ptr %130, i32 0, i32 3, i32 1)
  %131 = icmp eq i64 %113, %117
  br i1 %131, label %310, label %115
132:
  %133 = load i64, ptr %36, align 8
  %134 = icmp sgt i64 %133, %4
  %135 = add nsw i64 %133, %89
  %136 = icmp sgt i64 %135, %10
  %137 = select i1 %134, i1 true, i1 %136
  br i1 %137, label %579, label %138
138:
  %139 = load i64, ptr %38, align 8
  %140 = icmp slt i64 %133, 1
  br i1 %140, label %305, label %313
141:
  br i1 %52, label %142, label %184
142:
  %143 = phi i64 [ %182, %142 ], [ 0, %141 ]
  %144 = phi i64 [ %181, %142 ], [ -7046029254386353131, %141 ]
  %145 = shl nsw i64 %143, 3
  %146 = add nsw i64 %145, %317
  %147 = inttoptr i64 %146 to ptr
  %148 = load <8 x i32>, ptr %147, align 8
  %149 = add i64 %146, 32
  %150 = inttoptr i64 %149 to ptr
  %151 = load <8 x i32>, ptr %150, align 8
  %152 = add i64 %146, 64
  %153 = inttoptr i64 %152 to ptr
  %154 = load <8 x i32>, ptr %153, align 8
  %155 = add <8 x i32> %148, <i32 2145886104, i32 -1810434672, i32 -1650235394, i32 -1753684272, i32 -167560557, i32 1812092621, i32 -522700185, i32 -1397173567>
  %156 = bitcast <8 x i32> %155 to <4 x i64>
  %157 = bitcast <8 x i32> %155 to <4 x i64>
  %158 = and <4 x i64> %157, splat (i64 4294967295)
  %159 = lshr <4 x i64> %156, splat (i64 32)
  %160 = mul nuw <4 x i64> %158, %159
  %161 = add <8 x i32> %151, <i32 -1386084873, i32 1624758174, i32 -1058379633, i32 -357306927, i32 -46177682, i32 -1803772536, i32 -1443729616, i32 1839513038>
  %162 = bitcast <8 x i32> %161 to <4 x i64>
  %163 = bitcast <8 x i32> %161 to <4 x i64>
  %164 = and <4 x i64> %163, splat (i64 4294967295)
  %165 = lshr <4 x i64> %162, splat (i64 32)
  %166 = mul nuw <4 x i64> %164, %165
  %167 = add <8 x i32> %154, <i32 -2102075694, i32 -1998450473, i32 1129608853, i32 -2077914250, i32 -2098812115, i32 -1298191371, i32 136309310, i32 1205697524>
  %168 = bitcast <8 x i32> %167 to <4 x i64>
  %169 = bitcast <8 x i32> %167 to <4 x i64>
  %170 = and <4 x i64> %169, splat (i64 4294967295)
  %171 = lshr <4 x i64> %168, splat (i64 32)
  %172 = mul nuw <4 x i64> %170, %171
  %173 = add <4 x i64> %166, %160
  %174 = add <4 x i64> %173, %172
  %175 = tail call i64 @llvm.vector.reduce.add.v4i64(<4 x i64> %174)
  %176 = xor i64 %175, %144
  %177 = zext i64 %176 to i128
  %178 = mul nuw i128 %177, 15485907386658061715
  %179 = lshr i128 %178, 64
  %180 = xor i128 %179, %178
  %181 = trunc i128 %180 to i64
  %182 = add nuw nsw i64 %143, 12
  %183 = icmp slt i64 %182, %51
  br i1 %183, label %142, label %184
184:
  %185 = phi i64 [ -7046029254386353131, %141 ], [ %181, %142 ]
  %186 = add nsw i64 %317, %53
  %187 = inttoptr i64 %186 to ptr
  %188 = load <8 x i32>, ptr %187, align 8
  %189 = add i64 %57, %186
  %190 = inttoptr i64 %189 to ptr
  %191 = load <8 x i32>, ptr %190, align 8
  %192 = add i64 %59, %317
  %193 = inttoptr i64 %192 to ptr
  %194 = load <8 x i32>, ptr %193, align 8
  %195 = add <8 x i32> %188, <i32 2145886104, i32 -1810434672, i32 -1650235394, i32 -1753684272, i32 -167560557, i32 1812092621, i32 -522700185, i32 -1397173567>
  %196 = bitcast <8 x i32> %195 to <4 x i64>
  %197 = bitcast <8 x i32> %195 to <4 x i64>
  %198 = and <4 x i64> %197, splat (i64 4294967295)
  %199 = lshr <4 x i64> %196, splat (i64 32)
  %200 = mul nuw <4 x i64> %198, %199
  %201 = add <8 x i32> %191, <i32 -1386084873, i32 1624758174, i32 -1058379633, i32 -357306927, i32 -46177682, i32 -1803772536, i32 -1443729616, i32 1839513038>
  %202 = bitcast <8 x i32> %201 to <4 x i64>
  %203 = bitcast <8 x i32> %201 to <4 x i64>
  %204 = and <4 x i64> %203, splat (i64 4294967295)
  %205 = lshr <4 x i64> %202, splat (i64 32)
  %206 = mul nuw <4 x i64> %204, %205
  %207 = add <8 x i32> %194, <i32 -2102075694, i32 -1998450473, i32 1129608853, i32 -2077914250, i32 -2098812115, i32 -1298191371, i32 136309310, i32 1205697524>
  %208 = bitcast <8 x i32> %207 to <4 x i64>
  %209 = bitcast <8 x i32> %207 to <4 x i64>
  %210 = and <4 x i64> %209, splat (i64 4294967295)
  %211 = lshr <4 x i64> %208, splat (i64 32)
  %212 = mul nuw <4 x i64> %210, %211
  %213 = add <4 x i64> %206, %200
  %214 = add <4 x i64> %213, %212
  %215 = tail call i64 @llvm.vector.reduce.add.v4i64(<4 x i64> %214)
  %216 = xor i64 %215, %185
  %217 = zext i64 %216 to i128
  %218 = mul nuw i128 %217, 15485907386658061715
  %219 = lshr i128 %218, 64
  %220 = xor i128 %219, %218
  %221 = trunc i128 %220 to i64
  br label %318
222:
  br i1 %87, label %223, label %240
223:
  %224 = phi i64 [ -7046029254386353131, %222 ], [ %262, %242 ]
  br i1 %49, label %230, label %225
225:
  %226 = add i64 %317, %50
  %227 = inttoptr i64 %226 to ptr
  %228 = load i64, ptr %227, align 8
  %229 = xor i64 %228, %224
  br label %230
230:
  %231 = phi i64 [ %229, %225 ], [ %224, %223 ]
  %232 = lshr i64 %231, 32
  %233 = xor i64 %232, %231
  %234 = mul i64 %233, -2960836687051489901
  %235 = lshr i64 %234, 32
  %236 = xor i64 %235, %234
  %237 = mul i64 %236, -2960836687051489901
  %238 = lshr i64 %237, 32
  %239 = xor i64 %238, %237
  br label %318
240:
  %241 = add i64 %317, 8
  br label %242
242:
  %243 = phi i64 [ -7046029254386353131, %240 ], [ %262, %242 ]
  %244 = phi i64 [ 0, %240 ], [ %247, %242 ]
  %245 = phi i64 [ %47, %240 ], [ %246, %242 ]
  %246 = add nsw i64 %245, -1
  %247 = add nuw nsw i64 %244, 2
  %248 = shl i64 %244, 3
  %249 = add i64 %248, %317
  %250 = inttoptr i64 %249 to ptr
  %251 = load i64, ptr %250, align 8
  %252 = xor i64 %251, -2960836687051489901
  %253 = add i64 %241, %248
  %254 = inttoptr i64 %253 to ptr
  %255 = load i64, ptr %254, align 8
  %256 = xor i64 %255, %243
  %257 = zext i64 %252 to i128
  %258 = zext i64 %256 to i128
  %259 = mul nuw i128 %258, %257
  %260 = lshr i128 %259, 64
  %261 = xor i128 %260, %259
  %262 = trunc i128 %261 to i64
  %263 = icmp sgt i64 %245, 1
  br i1 %263, label %242, label %223
264:
  %265 = icmp ne i64 %487, %92
  br i1 %69, label %300, label %266
266:
  %267 = add nsw i64 %341, %20
  %268 = mul nsw i64 %70, %333
  %269 = add nsw i64 %268, %11
  br i1 %71, label %270, label %281
270:
  %271 = phi i64 [ %278, %270 ], [ 0, %266 ]
  %272 = shl nsw i64 %271, 3
  %273 = add nsw i64 %272, %267
  %274 = add nsw i64 %272, %269
  %275 = inttoptr i64 %273 to ptr
  %276 = load <4 x i64>, ptr %275, align 8
  %277 = inttoptr i64 %274 to ptr
  store <4 x i64> %276, ptr %277, align 8
  %278 = add nuw nsw i64 %271, 4
  %279 = add nuw nsw i64 %271, 8
  %280 = icmp sgt i64 %279, %23
  br i1 %280, label %281, label %270
281:
  %282 = phi i64 [ 0, %266 ], [ %278, %270 ]
  br i1 %73, label %291, label %283
283:
  %284 = shl nsw i64 %282, 3
  %285 = add nsw i64 %284, %267
  %286 = add nsw i64 %284, %269
  %287 = inttoptr i64 %285 to ptr
  %288 = load <2 x i64>, ptr %287, align 8
  %289 = inttoptr i64 %286 to ptr
  store <2 x i64> %288, ptr %289, align 8
  %290 = add nsw i64 %282, 2
  br label %291
291:
  %292 = phi i64 [ %290, %283 ], [ %282, %281 ]
  br i1 %75, label %489, label %293
293:
  %294 = shl i64 %292, 3
  %295 = add i64 %294, %267
  %296 = inttoptr i64 %295 to ptr
  %297 = load i64, ptr %296, align 8
  %298 = add i64 %294, %269
  %299 = inttoptr i64 %298 to ptr
  store i64 %297, ptr %299, align 8
  br label %489
300:
  %301 = phi i1 [ %578, %576 ], [ %265, %264 ]
  %302 = zext i1 %301 to i64
  %303 = add nsw i64 %333, %302
  %304 = icmp eq i64 %133, %335
  br i1 %304, label %305, label %332
305:
  %306 = phi i64 [ %89, %138 ], [ %303, %300 ]
  %307 = getelementptr i64, ptr %7, i64 %90
  %308 = getelementptr i8, ptr %307, i64 8
  store i64 %306, ptr %308, align 8
  %309 = icmp eq i64 %91, %27
  br i1 %309, label %579, label %88
310:
  store i8 0, ptr %13, align 1
  call fastcc void @0(ptr %13, i64 %0, i64 %95, i64 %24, i64 %4)
  %311 = load i8, ptr %13, align 1
  %312 = icmp eq i8 %311, 0
  br i1 %312, label %579, label %132
313:
  %314 = phi i64 [ %315, %318 ], [ 0, %138 ]
  %315 = add nuw nsw i64 %314, 1
  %316 = mul nsw i64 %314, %34
  %317 = add nsw i64 %316, %24
  br i1 %39, label %141, label %222
318:
  %319 = phi i64 [ %221, %184 ], [ %239, %230 ]
  %320 = or i64 %319, 4294967296
  %321 = shl i64 %314, 3
  %322 = add i64 %321, %139
  %323 = inttoptr i64 %322 to ptr
  store i64 %320, ptr %323, align 8
  %324 = load i64, ptr %60, align 8
  %325 = sub nsw i64 64, %324
  %326 = lshr i64 %320, %325
  %327 = shl nsw i64 %326, 6
  %328 = load i64, ptr %61, align 8
  %329 = add nsw i64 %327, %328
  %330 = inttoptr i64 %329 to ptr
  tail call void @llvm.prefetch.p0(ptr %330, i32 0, i32 3, i32 1)
  %331 = icmp eq i64 %133, %315
  br i1 %331, label %332, label %313
332:
  %333 = phi i64 [ %303, %300 ], [ %89, %318 ]
  %334 = phi i64 [ %335, %300 ], [ 0, %318 ]
  %335 = add nuw nsw i64 %334, 1
  %336 = shl i64 %334, 3
  %337 = add i64 %336, %139
  %338 = inttoptr i64 %337 to ptr
  %339 = load i64, ptr %338, align 8
  %340 = mul nsw i64 %334, %34
  %341 = add nsw i64 %340, %24
  %342 = load i64, ptr %61, align 8
  %343 = load i64, ptr %60, align 8
  %344 = load i64, ptr %33, align 8
  %345 = shl i64 64, %343
  %346 = add nsw i64 %345, -1
  %347 = sub nsw i64 64, %343
  %348 = lshr i64 %339, %347
  %349 = shl nsw i64 %348, 6
  %350 = lshr i64 %339, 32
  %351 = trunc nuw i64 %350 to i32
  %352 = insertelement <8 x i32> poison, i32 %351, i64 0
  %353 = shufflevector <8 x i32> %352, <8 x i32> poison, <8 x i32> zeroinitializer
  %354 = inttoptr i64 %341 to ptr
  %355 = add nsw i64 %341, %53
  %356 = inttoptr i64 %355 to ptr
  %357 = add i64 %355, %67
  %358 = inttoptr i64 %357 to ptr
  %359 = add i64 %355, %68
  %360 = inttoptr i64 %359 to ptr
  br label %361
361:
  %362 = phi i64 [ %349, %332 ], [ %476, %474 ]
  %363 = add nsw i64 %362, %342
  %364 = inttoptr i64 %363 to ptr
  %365 = load <16 x i32>, ptr %364, align 64
  %366 = shufflevector <16 x i32> %365, <16 x i32> poison, <8 x i32> <i32 1, i32 3, i32 5, i32 7, i32 9, i32 11, i32 13, i32 15>
  %367 = icmp eq <8 x i32> %366, %353
  %368 = bitcast <8 x i1> %367 to i8
  %369 = icmp eq i8 %368, 0
  br i1 %369, label %465, label %370
370:
  %371 = zext i8 %368 to i64
  br label %372
372:
  %373 = phi i64 [ %463, %461 ], [ %371, %370 ]
  %374 = tail call i64 @llvm.cttz.i64(i64 %373, i1 false)
  %375 = shl nuw nsw i64 %374, 3
  %376 = add i64 %375, %363
  %377 = inttoptr i64 %376 to ptr
  %378 = load i64, ptr %377, align 8
  %379 = and i64 %378, 4294967295
  %380 = add nsw i64 %379, -1
  %381 = mul nsw i64 %380, %34
  %382 = add nsw i64 %381, %344
  br i1 %62, label %383, label %440
383:
  br i1 %52, label %384, label %417
384:
  %385 = phi i64 [ %414, %384 ], [ 0, %383 ]
  %386 = phi i64 [ %415, %384 ], [ 0, %383 ]
  %387 = shl nsw i64 %386, 3
  %388 = add nsw i64 %387, %382
  %389 = add nsw i64 %387, %341
  %390 = inttoptr i64 %388 to ptr
  %391 = load <4 x i64>, ptr %390, align 8
  %392 = add i64 %388, 32
  %393 = inttoptr i64 %392 to ptr
  %394 = load <4 x i64>, ptr %393, align 8
  %395 = add i64 %388, 64
  %396 = inttoptr i64 %395 to ptr
  %397 = load <4 x i64>, ptr %396, align 8
  %398 = inttoptr i64 %389 to ptr
  %399 = load <4 x i64>, ptr %398, align 8
  %400 = add i64 %389, 32
  %401 = inttoptr i64 %400 to ptr
  %402 = load <4 x i64>, ptr %401, align 8
  %403 = add i64 %389, 64
  %404 = inttoptr i64 %403 to ptr
  %405 = load <4 x i64>, ptr %404, align 8
  %406 = icmp ne <4 x i64> %391, %399
  %407 = icmp ne <4 x i64> %394, %402
  %408 = or <4 x i1> %406, %407
  %409 = icmp ne <4 x i64> %397, %405
  %410 = or <4 x i1> %408, %409
  %411 = bitcast <4 x i1> %410 to i4
  %412 = icmp ne i4 %411, 0
  %413 = zext i1 %412 to i64
  %414 = or i64 %385, %413
  %415 = add nuw nsw i64 %386, 12
  %416 = icmp slt i64 %415, %51
  br i1 %416, label %384, label %417
417:
  %418 = phi i64 [ 0, %383 ], [ %414, %384 ]
  %419 = add nsw i64 %382, %53
  %420 = inttoptr i64 %419 to ptr
  %421 = load <4 x i64>, ptr %420, align 8
  %422 = add i64 %419, %67
  %423 = inttoptr i64 %422 to ptr
  %424 = load <4 x i64>, ptr %423, align 8
  %425 = add i64 %419, %68
  %426 = inttoptr i64 %425 to ptr
  %427 = load <4 x i64>, ptr %426, align 8
  %428 = load <4 x i64>, ptr %356, align 8
  %429 = load <4 x i64>, ptr %358, align 8
  %430 = load <4 x i64>, ptr %360, align 8
  %431 = icmp ne <4 x i64> %421, %428
  %432 = icmp ne <4 x i64> %424, %429
  %433 = or <4 x i1> %431, %432
  %434 = icmp ne <4 x i64> %427, %430
  %435 = or <4 x i1> %433, %434
  %436 = bitcast <4 x i1> %435 to i4
  %437 = icmp ne i4 %436, 0
  %438 = zext i1 %437 to i64
  %439 = or i64 %418, %438
  br label %477
440:
  br i1 %64, label %448, label %441
441:
  %442 = inttoptr i64 %382 to ptr
  %443 = load <2 x i64>, ptr %442, align 8
  %444 = load <2 x i64>, ptr %354, align 8
  %445 = icmp ne <2 x i64> %443, %444
  %446 = bitcast <2 x i1> %445 to i2
  %447 = zext i2 %446 to i64
  br label %448
448:
  %449 = phi i64 [ %447, %441 ], [ 0, %440 ]
  %450 = phi i64 [ 16, %441 ], [ 0, %440 ]
  br i1 %49, label %477, label %451
451:
  %452 = add i64 %450, %382
  %453 = inttoptr i64 %452 to ptr
  %454 = load i64, ptr %453, align 8
  %455 = add i64 %450, %341
  %456 = inttoptr i64 %455 to ptr
  %457 = load i64, ptr %456, align 8
  %458 = icmp ne i64 %454, %457
  %459 = zext i1 %458 to i64
  %460 = or i64 %449, %459
  br label %477
461:
  %462 = add nsw i64 %373, -1
  %463 = and i64 %462, %373
  %464 = icmp eq i64 %463, 0
  br i1 %464, label %465, label %372
465:
  %466 = icmp eq <8 x i32> %366, zeroinitializer
  %467 = bitcast <8 x i1> %466 to i8
  %468 = icmp eq i8 %467, 0
  br i1 %468, label %474, label %469
469:
  %470 = icmp slt i64 %333, 0
  %471 = select i1 %470, i64 %10, i64 0
  %472 = getelementptr i32, ptr %9, i64 %333
  %473 = getelementptr i32, ptr %472, i64 %471
  store i32 -1, ptr %473, align 4
  br label %579
474:
  %475 = add nsw i64 %362, 64
  %476 = and i64 %475, %346
  br label %361
477:
  %478 = phi i64 [ %439, %417 ], [ %460, %451 ], [ %449, %448 ]
  %479 = icmp eq i64 %478, 0
  br i1 %479, label %480, label %461
480:
  %481 = icmp slt i64 %333, 0
  %482 = select i1 %481, i64 %10, i64 0
  %483 = getelementptr i32, ptr %9, i64 %333
  %484 = getelementptr i32, ptr %483, i64 %482
  %485 = trunc i64 %380 to i32
  store i32 %485, ptr %484, align 4
  %486 = shl i64 %380, 32
  %487 = ashr exact i64 %486, 32
  %488 = icmp slt i64 %487, 0
  br i1 %488, label %579, label %264
489:
  %490 = load i64, ptr %77, align 8
  br i1 %71, label %491, label %554
491:
  br i1 %79, label %492, label %525
492:
  %493 = phi i64 [ %523, %492 ], [ 0, %491 ]
  %494 = phi i64 [ %522, %492 ], [ 0, %491 ]
  %495 = shl nsw i64 %493, 3
  %496 = add nsw i64 %495, %267
  %497 = add nsw i64 %495, %490
  %498 = inttoptr i64 %496 to ptr
  %499 = load <4 x i64>, ptr %498, align 8
  %500 = add i64 %496, 32
  %501 = inttoptr i64 %500 to ptr
  %502 = load <4 x i64>, ptr %501, align 8
  %503 = add i64 %496, 64
  %504 = inttoptr i64 %503 to ptr
  %505 = load <4 x i64>, ptr %504, align 8
  %506 = inttoptr i64 %497 to ptr
  %507 = load <4 x i64>, ptr %506, align 8
  %508 = add i64 %497, 32
  %509 = inttoptr i64 %508 to ptr
  %510 = load <4 x i64>, ptr %509, align 8
  %511 = add i64 %497, 64
  %512 = inttoptr i64 %511 to ptr
  %513 = load <4 x i64>, ptr %512, align 8
  %514 = icmp ne <4 x i64> %499, %507
  %515 = icmp ne <4 x i64> %502, %510
  %516 = or <4 x i1> %514, %515
  %517 = icmp ne <4 x i64> %505, %513
  %518 = or <4 x i1> %516, %517
  %519 = bitcast <4 x i1> %518 to i4
  %520 = icmp ne i4 %519, 0
  %521 = zext i1 %520 to i64
  %522 = or i64 %494, %521
  %523 = add nuw nsw i64 %493, 12
  %524 = icmp slt i64 %523, %78
  br i1 %524, label %492, label %525
525:
  %526 = phi i64 [ 0, %491 ], [ %522, %492 ]
  %527 = add nsw i64 %267, %80
  %528 = add nsw i64 %490, %80
  %529 = inttoptr i64 %527 to ptr
  %530 = load <4 x i64>, ptr %529, align 8
  %531 = add i64 %527, %84
  %532 = inttoptr i64 %531 to ptr
  %533 = load <4 x i64>, ptr %532, align 8
  %534 = add i64 %527, %85
  %535 = inttoptr i64 %534 to ptr
  %536 = load <4 x i64>, ptr %535, align 8
  %537 = inttoptr i64 %528 to ptr
  %538 = load <4 x i64>, ptr %537, align 8
  %539 = add i64 %528, %84
  %540 = inttoptr i64 %539 to ptr
  %541 = load <4 x i64>, ptr %540, align 8
  %542 = add i64 %528, %85
  %543 = inttoptr i64 %542 to ptr
  %544 = load <4 x i64>, ptr %543, align 8
  %545 = icmp ne <4 x i64> %530, %538
  %546 = icmp ne <4 x i64> %533, %541
  %547 = or <4 x i1> %545, %546
  %548 = icmp ne <4 x i64> %536, %544
  %549 = or <4 x i1> %547, %548
  %550 = bitcast <4 x i1> %549 to i4
  %551 = icmp ne i4 %550, 0
  %552 = zext i1 %551 to i64
  %553 = or i64 %526, %552
  br label %576
554:
  br i1 %73, label %563, label %555
555:
  %556 = inttoptr i64 %267 to ptr
  %557 = load <2 x i64>, ptr %556, align 8
  %558 = inttoptr i64 %490 to ptr
  %559 = load <2 x i64>, ptr %558, align 8
  %560 = icmp ne <2 x i64> %557, %559
  %561 = bitcast <2 x i1> %560 to i2
  %562 = zext i2 %561 to i64
  br label %563
563:
  %564 = phi i64 [ 16, %555 ], [ 0, %554 ]
  %565 = phi i64 [ %562, %555 ], [ 0, %554 ]
  br i1 %75, label %576, label %566
566:
  %567 = add i64 %564, %267
  %568 = inttoptr i64 %567 to ptr
  %569 = load i64, ptr %568, align 8
  %570 = add i64 %564, %490
  %571 = inttoptr i64 %570 to ptr
  %572 = load i64, ptr %571, align 8
  %573 = icmp ne i64 %569, %572
  %574 = zext i1 %573 to i64
  %575 = or i64 %565, %574
  br label %576
576:
  %577 = phi i64 [ %553, %525 ], [ %575, %566 ], [ %565, %563 ]
  %578 = icmp ne i64 %577, 0
  br label %300
579:
  %580 = phi i64 [ %25, %12 ], [ %90, %469 ], [ %90, %480 ], [ %25, %305 ], [ %90, %310 ], [ %90, %132 ]
  ret i64 %580
}
define i64 @evaluate_formula(i64 %0, i64 %1, ptr %2, i64 %3, i64 %4, ptr readonly %5, i64 %6, ptr readonly %7, i64 %8, ptr writeonly %9, i64 %10) nounwind {
  %12 = add i64 %0, 32
  %13 = inttoptr i64 %12 to ptr
  %14 = load i64, ptr %13, align 8
  %15 = ptrtoint ptr %2 to i64
  %16 = add i64 %14, 336
  %17 = inttoptr i64 %16 to ptr
  %18 = load i64, ptr %17, align 8
  %19 = add i64 %0, 184
  %20 = inttoptr i64 %19 to ptr
  %21 = load i64, ptr %20, align 8
  %22 = add i64 %0, 40
  %23 = inttoptr i64 %22 to ptr
  store i64 0, ptr %23, align 8
  %24 = add i64 %0, 112
  %25 = inttoptr i64 %24 to ptr
  %26 = load i64, ptr %25, align 8
  %27 = add i64 %0, 48
  %28 = inttoptr i64 %27 to ptr
  store i64 %26, ptr %28, align 8
  %29 = tail call ptr @llvm.frameaddress.p0(i32 0)
  %30 = ptrtoint ptr %29 to i64
  %31 = load i64, ptr %13, align 8
  %32 = add i64 %31, 168
  %33 = inttoptr i64 %32 to ptr
  %34 = load i64, ptr %33, align 8
  %35 = sub nsw i64 %30, %34
  %36 = add i64 %0, 128
  %37 = inttoptr i64 %36 to ptr
  store i64 %35, ptr %37, align 8
  %38 = tail call i64 @llvm.smax.i64(i64 %6, i64 0)
  %39 = add i64 %0, 56
  %40 = inttoptr i64 %39 to ptr
  %41 = add i64 %0, 64
  %42 = inttoptr i64 %41 to ptr
  %43 = icmp eq i64 %8, 0
  %44 = add i64 %14, 328
  %45 = inttoptr i64 %44 to ptr
  %46 = icmp eq i64 %1, 0
  %47 = add i64 %0, 88
  %48 = inttoptr i64 %47 to ptr
  br label %49
49:
  %50 = phi i64 [ 0, %11 ], [ %53, %111 ]
  %51 = icmp eq i64 %50, %38
  br i1 %51, label %116, label %52
52:
  %53 = add nuw i64 %50, 1
  %54 = getelementptr i32, ptr %5, i64 %50
  %55 = load i32, ptr %54, align 4
  %56 = sext i32 %55 to i64
  %57 = mul i64 %4, %56
  %58 = add i64 %57, %18
  %59 = shl i64 %58, 3
  %60 = add i64 %59, %15
  store i64 %60, ptr %40, align 8
  store i64 %21, ptr %42, align 8
  br i1 %43, label %100, label %61
61:
  %62 = getelementptr i64, ptr %7, i64 %50
  %63 = load i64, ptr %62, align 8
  %64 = load i64, ptr %45, align 8
  %65 = icmp sgt i64 %64, 3
  br i1 %65, label %66, label %77
66:
  %67 = phi i64 [ %74, %66 ], [ 0, %61 ]
  %68 = shl nsw i64 %67, 3
  %69 = add nsw i64 %68, %63
  %70 = add nsw i64 %68, %21
  %71 = inttoptr i64 %69 to ptr
  %72 = load <4 x i64>, ptr %71, align 8
  %73 = inttoptr i64 %70 to ptr
  store <4 x i64> %72, ptr %73, align 8
  %74 = add nuw nsw i64 %67, 4
  %75 = add nuw nsw i64 %67, 8
  %76 = icmp sgt i64 %75, %64
  br i1 %76, label %77, label %66
77:
  %78 = phi i64 [ 0, %61 ], [ %74, %66 ]
  %79 = and i64 %64, 2
  %80 = icmp eq i64 %79, 0
  br i1 %80, label %89, label %81
81:
  %82 = shl nsw i64 %78, 3
  %83 = add nsw i64 %82, %63
  %84 = add nsw i64 %82, %21
  %85 = inttoptr i64 %83 to ptr
  %86 = load <2 x i64>, ptr %85, align 8
  %87 = inttoptr i64 %84 to ptr
  store <2 x i64> %86, ptr %87, align 8
  %88 = add nsw i64 %78, 2
  br label %89
89:
  %90 = phi i64 [ %88, %81 ], [ %78, %77 ]
  %91 = and i64 %64, 1
  %92 = icmp eq i64 %91, 0
  br i1 %92, label %100, label %93
93:
  %94 = shl i64 %90, 3
  %95 = add i64 %94, %63
  %96 = inttoptr i64 %95 to ptr
  %97 = load i64, ptr %96, align 8
  %98 = add i64 %94, %21
  %99 = inttoptr i64 %98 to ptr
  store i64 %97, ptr %99, align 8
  br label %100
100:
  br i1 %46, label %111, label %101
101:
  %102 = load i64, ptr %48, align 8
  %103 = inttoptr i64 %102 to ptr
  %104 = tail call i64 %103(i64 %0, i64 %1)
  %105 = and i64 %104, -257
  %106 = icmp eq i64 %105, 2
  br i1 %106, label %108, label %107
107:
  store i64 2, ptr %23, align 8
  br label %108
108:
  %109 = icmp eq i64 %104, 258
  %110 = zext i1 %109 to i8
  br label %111
111:
  %112 = phi i8 [ %110, %108 ], [ 1, %100 ]
  %113 = getelementptr i8, ptr %9, i64 %50
  store i8 %112, ptr %113, align 1
  %114 = load i64, ptr %23, align 8
  %115 = icmp eq i64 %114, 0
  br i1 %115, label %49, label %116
116:
  %117 = phi i64 [ %50, %111 ], [ %6, %49 ]
  ret i64 %117
}
declare i64 @llvm.smax.i64(i64, i64)
declare i64 @llvm.smin.i64(i64, i64)
declare i64 @llvm.umin.i64(i64, i64)
declare i64 @llvm.usub.sat.i64(i64, i64)
declare i64 @llvm.vector.reduce.add.v4i64(<4 x i64>)
