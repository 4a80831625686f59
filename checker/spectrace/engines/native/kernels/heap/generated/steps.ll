; made from 0ba106fb858ce6f45be8e501943385d5968bfb74ac3c5ee443604440698456de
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
  %23 = add i64 %10, 192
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
  %53 = add i64 %10, 208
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
  %13 = add i64 %12, 200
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
  br i1 %30, label %31, label %422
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
  br label %422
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
  %53 = add i64 %52, 168
  %54 = inttoptr i64 %53 to ptr
  %55 = load i64, ptr %54, align 8
  %56 = add i64 %52, 176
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
  %68 = add i64 %67, 168
  %69 = inttoptr i64 %68 to ptr
  %70 = load i64, ptr %69, align 8
  %71 = add i64 %67, 176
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
  %86 = add i64 %0, 40
  %87 = inttoptr i64 %86 to ptr
  %88 = load i64, ptr %87, align 8
  %89 = icmp eq i64 %88, 0
  br i1 %89, label %90, label %422
90:
  %91 = add i64 %0, 32
  %92 = inttoptr i64 %91 to ptr
  %93 = load i64, ptr %92, align 8
  %94 = add i64 %93, 64
  %95 = inttoptr i64 %94 to ptr
  %96 = load i64, ptr %95, align 8
  %97 = icmp eq i64 %96, 0
  br i1 %97, label %99, label %98
98:
  store i64 2, ptr %87, align 8
  br label %422
99:
  %100 = add i64 %41, 24
  %101 = inttoptr i64 %100 to ptr
  %102 = load i64, ptr %101, align 8
  %103 = add nsw i64 %102, 1
  store i64 %103, ptr %101, align 8
  %104 = add i64 %93, 192
  %105 = inttoptr i64 %104 to ptr
  %106 = load i64, ptr %105, align 8
  %107 = shl i64 %1, 3
  %108 = add i64 %106, %107
  %109 = inttoptr i64 %108 to ptr
  %110 = load i64, ptr %109, align 8
  %111 = add i64 %0, 48
  %112 = inttoptr i64 %111 to ptr
  %113 = load i64, ptr %112, align 8
  %114 = icmp eq i64 %110, 0
  br i1 %114, label %133, label %115
115:
  %116 = add i64 %0, 120
  %117 = inttoptr i64 %116 to ptr
  %118 = load i64, ptr %117, align 8
  %119 = icmp slt i64 %113, %118
  br i1 %119, label %120, label %133
120:
  %121 = tail call ptr @llvm.frameaddress.p0(i32 0)
  %122 = ptrtoint ptr %121 to i64
  %123 = add i64 %0, 128
  %124 = inttoptr i64 %123 to ptr
  %125 = load i64, ptr %124, align 8
  %126 = icmp slt i64 %125, %122
  br i1 %126, label %127, label %133
127:
  %128 = inttoptr i64 %110 to ptr
  %129 = tail call i64 %128(i64 %0)
  %130 = load i64, ptr %87, align 8
  %131 = icmp eq i64 %130, 1
  br i1 %131, label %132, label %403
132:
  store i64 %113, ptr %112, align 8
  br label %133
133:
  store i64 2, ptr %87, align 8
  %134 = add i64 %93, 208
  %135 = inttoptr i64 %134 to ptr
  %136 = load i64, ptr %135, align 8
  %137 = inttoptr i64 %136 to ptr
  %138 = tail call i64 %137(i64 %0, i64 %1)
  %139 = load i64, ptr %87, align 8
  br label %403
140:
  %141 = icmp eq i64 %85, 0
  br i1 %141, label %167, label %142
142:
  %143 = load i64, ptr %92, align 8
  %144 = add i64 %143, 168
  %145 = inttoptr i64 %144 to ptr
  %146 = load i64, ptr %145, align 8
  %147 = add i64 %143, 176
  %148 = inttoptr i64 %147 to ptr
  %149 = load i64, ptr %148, align 8
  %150 = add i64 %0, 160
  %151 = inttoptr i64 %146 to ptr
  %152 = tail call i64 %151(i64 %149, i64 %150)
  %153 = inttoptr i64 %150 to ptr
  %154 = load i64, ptr %153, align 8
  %155 = mul nsw i64 %154, 1000000000
  %156 = add i64 %0, 168
  %157 = inttoptr i64 %156 to ptr
  %158 = load i64, ptr %157, align 8
  %159 = sub i64 %158, %85
  %160 = add i64 %159, %155
  %161 = tail call i64 @llvm.smax.i64(i64 %160, i64 0)
  %162 = tail call i64 @llvm.umin.i64(i64 %161, i64 20000)
  %163 = add i64 %41, 48
  %164 = inttoptr i64 %163 to ptr
  %165 = load i64, ptr %164, align 8
  %166 = add nsw i64 %162, %165
  store i64 %166, ptr %164, align 8
  br label %167
167:
  %168 = load i64, ptr %43, align 8
  %169 = add nsw i64 %168, 1
  store i64 %169, ptr %43, align 8
  %170 = shl i64 %2, 3
  %171 = mul i64 %169, %170
  %172 = add i64 %41, 8
  %173 = inttoptr i64 %172 to ptr
  %174 = load i64, ptr %173, align 8
  %175 = shl nsw i64 %174, 1
  %176 = icmp sgt i64 %171, %175
  br i1 %176, label %276, label %331
177:
  %178 = load i64, ptr %92, align 8
  %179 = load i64, ptr %173, align 8
  %180 = add nsw i64 %179, %170
  %181 = shl nsw i64 %2, 9
  %182 = tail call i64 @llvm.smin.i64(i64 %181, i64 65536)
  %183 = add i64 %0, 136
  %184 = inttoptr i64 %183 to ptr
  %185 = load i64, ptr %184, align 8
  %186 = add i64 %182, -1
  %187 = add i64 %186, %185
  %188 = sub i64 0, %182
  %189 = and i64 %187, %188
  %190 = or disjoint i64 %181, 64
  %191 = add i64 %189, %190
  %192 = add i64 %0, 144
  %193 = inttoptr i64 %192 to ptr
  %194 = load i64, ptr %193, align 8
  %195 = icmp sgt i64 %191, %194
  br i1 %195, label %328, label %196
196:
  store i64 %191, ptr %184, align 8
  %197 = add i64 %0, 152
  %198 = inttoptr i64 %197 to ptr
  %199 = load i64, ptr %198, align 8
  %200 = add i64 %199, %190
  store i64 %200, ptr %198, align 8
  store i64 %189, ptr %321, align 8
  %201 = mul i64 %2, 504
  store i64 %201, ptr %173, align 8
  %202 = icmp sgt i64 %180, 65535
  br i1 %202, label %203, label %328
203:
  %204 = add i64 %178, 152
  %205 = inttoptr i64 %204 to ptr
  %206 = load i64, ptr %205, align 8
  %207 = add i64 %178, 160
  %208 = inttoptr i64 %207 to ptr
  %209 = load i64, ptr %208, align 8
  %210 = inttoptr i64 %206 to ptr
  %211 = tail call i64 %210(i64 %0, i64 %180, i64 %209)
  %212 = load i64, ptr %198, align 8
  %213 = sub nsw i64 %212, %180
  store i64 %213, ptr %198, align 8
  br label %328
214:
  %215 = add i64 %41, 56
  %216 = inttoptr i64 %215 to ptr
  %217 = load i64, ptr %216, align 8
  %218 = icmp eq i64 %217, 0
  br i1 %218, label %220, label %219
219:
  store i64 %217, ptr %173, align 8
  store i64 0, ptr %216, align 8
  br label %328
220:
  %221 = icmp slt i64 %285, 1024
  %222 = select i1 %221, i1 true, i1 %319
  br i1 %222, label %223, label %264
223:
  %224 = shl nsw i64 %285, 2
  %225 = load i64, ptr %92, align 8
  %226 = load i64, ptr %173, align 8
  %227 = add nsw i64 %226, %170
  %228 = mul nsw i64 %224, %170
  %229 = tail call i64 @llvm.smin.i64(i64 %228, i64 65536)
  %230 = add i64 %0, 136
  %231 = inttoptr i64 %230 to ptr
  %232 = load i64, ptr %231, align 8
  %233 = add i64 %229, -1
  %234 = add i64 %233, %232
  %235 = sub i64 0, %229
  %236 = and i64 %234, %235
  %237 = add i64 %228, %224
  %238 = add i64 %236, %237
  %239 = icmp sgt i64 %285, 1048576
  br i1 %239, label %328, label %240
240:
  %241 = add i64 %0, 144
  %242 = inttoptr i64 %241 to ptr
  %243 = load i64, ptr %242, align 8
  %244 = icmp sgt i64 %238, %243
  br i1 %244, label %328, label %245
245:
  store i64 %238, ptr %231, align 8
  %246 = add i64 %0, 152
  %247 = inttoptr i64 %246 to ptr
  %248 = load i64, ptr %247, align 8
  %249 = add i64 %248, %237
  store i64 %249, ptr %247, align 8
  store i64 %236, ptr %321, align 8
  %250 = sub nsw i64 %228, %170
  store i64 %250, ptr %173, align 8
  %251 = icmp sgt i64 %227, 65535
  br i1 %251, label %252, label %328
252:
  %253 = add i64 %225, 152
  %254 = inttoptr i64 %253 to ptr
  %255 = load i64, ptr %254, align 8
  %256 = add nsw i64 %322, %0
  %257 = add i64 %225, 160
  %258 = inttoptr i64 %257 to ptr
  %259 = load i64, ptr %258, align 8
  %260 = inttoptr i64 %255 to ptr
  %261 = tail call i64 %260(i64 %256, i64 %227, i64 %259)
  %262 = load i64, ptr %247, align 8
  %263 = sub nsw i64 %262, %227
  store i64 %263, ptr %247, align 8
  br label %328
264:
  %265 = mul nsw i64 %301, %292
  %266 = add nsw i64 %292, %169
  %267 = icmp slt i64 %277, 32769
  br i1 %267, label %324, label %268
268:
  %269 = icmp samesign ult i64 %277, 131073
  br i1 %269, label %324, label %270
270:
  %271 = icmp samesign ult i64 %277, 524289
  %272 = select i1 %271, i64 90, i64 180
  br label %324
273:
  %274 = load i64, ptr %173, align 8
  store i64 %274, ptr %216, align 8
  store i64 0, ptr %173, align 8
  %275 = mul nsw i64 %169, -32
  store i64 %275, ptr %43, align 8
  br label %328
276:
  %277 = add nsw i64 %174, %170
  %278 = sdiv i64 %277, %170
  %279 = srem i64 %277, %170
  %280 = xor i64 %279, %170
  %281 = icmp slt i64 %280, 0
  %282 = icmp ne i64 %279, 0
  %283 = and i1 %282, %281
  %284 = sext i1 %283 to i64
  %285 = add i64 %278, %284
  %286 = add i64 %41, 16
  %287 = inttoptr i64 %286 to ptr
  %288 = load i64, ptr %287, align 8
  %289 = add i64 %41, 64
  %290 = inttoptr i64 %289 to ptr
  %291 = load i64, ptr %290, align 8
  %292 = sub nsw i64 %288, %291
  %293 = add i64 %41, 48
  %294 = inttoptr i64 %293 to ptr
  %295 = load i64, ptr %294, align 8
  %296 = shl nsw i64 %295, 6
  %297 = tail call i64 @llvm.smax.i64(i64 %169, i64 1)
  %298 = sdiv i64 %296, %297
  %299 = srem i64 %296, %297
  %300 = ashr i64 %299, 63
  %301 = add i64 %300, %298
  %302 = add i64 %41, 40
  %303 = inttoptr i64 %302 to ptr
  %304 = load i64, ptr %303, align 8
  %305 = shl nsw i64 %304, 5
  %306 = tail call i64 @llvm.smin.i64(i64 %169, i64 %305)
  %307 = ashr i64 %292, 4
  %308 = add nsw i64 %307, %169
  %309 = mul nsw i64 %306, %301
  %310 = icmp slt i64 %277, 8193
  br i1 %310, label %316, label %311
311:
  %312 = icmp samesign ult i64 %277, 32769
  br i1 %312, label %316, label %313
313:
  %314 = icmp samesign ult i64 %277, 131073
  %315 = select i1 %314, i64 90, i64 180
  br label %316
316:
  %317 = phi i64 [ %315, %313 ], [ 12, %276 ], [ 30, %311 ]
  %318 = mul nsw i64 %317, %308
  %319 = icmp sge i64 %309, %318
  store i64 0, ptr %43, align 8
  store i64 0, ptr %303, align 8
  store i64 0, ptr %294, align 8
  %320 = load i64, ptr %287, align 8
  store i64 %320, ptr %290, align 8
  %321 = inttoptr i64 %41 to ptr
  %322 = load i64, ptr %321, align 8
  %323 = icmp eq i64 %322, 0
  br i1 %323, label %177, label %214
324:
  %325 = phi i64 [ %272, %270 ], [ 12, %264 ], [ 30, %268 ]
  %326 = mul nsw i64 %325, %266
  %327 = icmp slt i64 %265, %326
  br i1 %327, label %273, label %328
328:
  %329 = load i64, ptr %321, align 8
  %330 = icmp eq i64 %329, 0
  br i1 %330, label %422, label %331
331:
  %332 = icmp eq i64 %2, 4
  %333 = xor i64 %3, -7046029254386353131
  %334 = zext i64 %333 to i128
  %335 = xor i64 %4, -2960836687051489901
  %336 = zext i64 %335 to i128
  %337 = mul nuw i128 %336, %334
  br i1 %332, label %407, label %418
338:
  %339 = phi i64 [ %421, %418 ], [ %417, %407 ]
  %340 = load i64, ptr %173, align 8
  %341 = icmp ne i64 %340, 0
  %342 = and i64 %339, 8935141660703064064
  %343 = icmp eq i64 %342, 0
  %344 = select i1 %341, i1 %343, i1 false
  br i1 %344, label %347, label %345
345:
  %346 = inttoptr i64 %41 to ptr
  br label %378
347:
  %348 = add nsw i64 %340, %170
  %349 = inttoptr i64 %41 to ptr
  %350 = load i64, ptr %349, align 8
  %351 = ashr i64 %339, 32
  %352 = shl nsw i64 %2, 5
  %353 = sdiv i64 %348, %352
  %354 = srem i64 %348, %352
  %355 = xor i64 %354, %352
  %356 = icmp slt i64 %355, 0
  %357 = icmp ne i64 %354, 0
  %358 = and i1 %357, %356
  %359 = sext i1 %358 to i64
  %360 = add i64 %353, 4611686018427387903
  %361 = add i64 %360, %359
  %362 = and i64 %361, %351
  %363 = shl i64 %362, 2
  %364 = add i64 %348, %0
  %365 = add i64 %364, %350
  %366 = add i64 %365, %363
  %367 = inttoptr i64 %366 to ptr
  %368 = load i32, ptr %367, align 4
  %369 = trunc i64 %339 to i32
  %370 = icmp eq i32 %368, %369
  br i1 %370, label %371, label %376
371:
  %372 = add i64 %41, 40
  %373 = inttoptr i64 %372 to ptr
  %374 = load i64, ptr %373, align 8
  %375 = add nsw i64 %374, 1
  store i64 %375, ptr %373, align 8
  br label %376
376:
  store i32 %369, ptr %367, align 4
  %377 = load i64, ptr %173, align 8
  br label %378
378:
  %379 = phi ptr [ %346, %345 ], [ %349, %376 ]
  %380 = phi i64 [ %340, %345 ], [ %377, %376 ]
  %381 = load i64, ptr %379, align 8
  %382 = add nsw i64 %381, %0
  %383 = and i64 %380, %339
  %384 = add nsw i64 %382, %383
  br i1 %332, label %385, label %391
385:
  %386 = add i64 %384, 8
  %387 = inttoptr i64 %386 to ptr
  store i64 %4, ptr %387, align 8
  %388 = add i64 %384, 16
  %389 = inttoptr i64 %388 to ptr
  store i64 %5, ptr %389, align 8
  %390 = add i64 %384, 24
  br label %394
391:
  %392 = add i64 %170, -8
  %393 = add i64 %392, %384
  br label %394
394:
  %395 = phi i64 [ %393, %391 ], [ %390, %385 ]
  %396 = phi i64 [ %4, %391 ], [ %6, %385 ]
  %397 = inttoptr i64 %395 to ptr
  store i64 %396, ptr %397, align 8
  %398 = inttoptr i64 %384 to ptr
  store i64 %3, ptr %398, align 8
  %399 = trunc i64 %405 to i32
  %400 = add i64 %170, -4
  %401 = add i64 %400, %384
  %402 = inttoptr i64 %401 to ptr
  store i32 %399, ptr %402, align 4
  br label %422
403:
  %404 = phi i64 [ %130, %127 ], [ %139, %133 ]
  %405 = phi i64 [ %129, %127 ], [ %138, %133 ]
  %406 = icmp eq i64 %404, 0
  br i1 %406, label %140, label %422
407:
  %408 = xor i64 %5, -6884282663029611473
  %409 = zext i64 %408 to i128
  %410 = xor i64 %6, -7046029254386353131
  %411 = zext i64 %410 to i128
  %412 = mul nuw i128 %411, %409
  %413 = xor i128 %412, %337
  %414 = lshr i128 %413, 64
  %415 = xor i128 %337, %414
  %416 = xor i128 %415, %412
  %417 = trunc i128 %416 to i64
  br label %338
418:
  %419 = lshr i128 %337, 64
  %420 = xor i128 %419, %337
  %421 = trunc i128 %420 to i64
  br label %338
422:
  %423 = phi i64 [ %405, %328 ], [ %405, %394 ], [ 0, %403 ], [ 0, %84 ], [ 0, %98 ], [ %33, %32 ], [ 0, %21 ]
  ret i64 %423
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
  %39 = add i64 %9, 376
  %40 = inttoptr i64 %39 to ptr
  %41 = load i64, ptr %40, align 8
  %42 = icmp eq i64 %41, 0
  br i1 %42, label %172, label %43
43:
  %44 = add i64 %9, 296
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
  %159 = add i64 %9, 256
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
  %177 = add i64 %9, 264
  %178 = inttoptr i64 %177 to ptr
  %179 = load i64, ptr %178, align 8
  %180 = icmp eq i64 %179, 0
  br i1 %180, label %425, label %414
181:
  store i64 %12, ptr %174, align 8
  store i64 %15, ptr %176, align 8
  %182 = add i64 %9, 272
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
  %200 = add i64 %190, 304
  %201 = inttoptr i64 %200 to ptr
  %202 = load i64, ptr %201, align 8
  %203 = add i64 %190, 296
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
  %263 = add i64 %262, 288
  %264 = inttoptr i64 %263 to ptr
  %265 = load i64, ptr %264, align 8
  %266 = add i64 %262, 280
  %267 = inttoptr i64 %266 to ptr
  %268 = load i64, ptr %267, align 8
  %269 = add i64 %262, 336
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
  %283 = add i64 %262, 320
  %284 = inttoptr i64 %283 to ptr
  %285 = load i64, ptr %284, align 8
  %286 = add i64 %262, 328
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
  %316 = add i64 %262, 304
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
  %352 = add i64 %9, 240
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
  %372 = select i1 %37, i64 248, i64 256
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
  %11 = add i64 %8, 304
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
  %33 = add nsw i64 %32, -2097152
  %34 = add i64 %1, 128
  %35 = inttoptr i64 %34 to ptr
  store i64 %33, ptr %35, align 8
  %36 = load i64, ptr %7, align 8
  %37 = load i64, ptr %19, align 8
  %38 = add i64 %1, 176
  %39 = inttoptr i64 %38 to ptr
  %40 = load i64, ptr %39, align 8
  %41 = icmp eq i64 %37, 0
  br i1 %41, label %42, label %54
42:
  %43 = add i64 %1, 184
  %44 = inttoptr i64 %43 to ptr
  %45 = load i64, ptr %44, align 8
  %46 = add i64 %1, 56
  %47 = inttoptr i64 %46 to ptr
  store i64 %40, ptr %47, align 8
  %48 = add i64 %1, 64
  %49 = inttoptr i64 %48 to ptr
  store i64 %45, ptr %49, align 8
  %50 = add i64 %36, 312
  %51 = inttoptr i64 %50 to ptr
  %52 = load i64, ptr %51, align 8
  %53 = icmp eq i64 %52, 0
  br i1 %53, label %82, label %63
54:
  %55 = add i64 %1, 56
  %56 = inttoptr i64 %55 to ptr
  store i64 %37, ptr %56, align 8
  %57 = add i64 %1, 64
  %58 = inttoptr i64 %57 to ptr
  store i64 %40, ptr %58, align 8
  %59 = add i64 %36, 312
  %60 = inttoptr i64 %59 to ptr
  %61 = load i64, ptr %60, align 8
  %62 = icmp eq i64 %61, 0
  br i1 %62, label %82, label %68
63:
  %64 = add i64 %36, 288
  %65 = inttoptr i64 %64 to ptr
  %66 = load i64, ptr %65, align 8
  %67 = shl i64 %66, 2
  br label %77
68:
  %69 = add i64 %36, 288
  %70 = inttoptr i64 %69 to ptr
  %71 = load i64, ptr %70, align 8
  %72 = shl i64 %71, 2
  %73 = add i64 %72, %37
  %74 = inttoptr i64 %73 to ptr
  %75 = load i32, ptr %74, align 4
  %76 = add i32 %75, 2
  br label %77
77:
  %78 = phi i64 [ %67, %63 ], [ %72, %68 ]
  %79 = phi i32 [ 3, %63 ], [ %76, %68 ]
  %80 = add i64 %78, %40
  %81 = inttoptr i64 %80 to ptr
  store i32 %79, ptr %81, align 4
  br label %82
82:
  %83 = add i64 %1, 72
  %84 = inttoptr i64 %83 to ptr
  store i64 1, ptr %84, align 8
  %85 = add i64 %1, 80
  %86 = inttoptr i64 %85 to ptr
  store i64 0, ptr %86, align 8
  %87 = add i64 %1, 232
  %88 = inttoptr i64 %87 to ptr
  store i64 0, ptr %88, align 8
  %89 = add i64 %1, 240
  %90 = inttoptr i64 %89 to ptr
  store i64 0, ptr %90, align 8
  %91 = add i64 %1, 248
  %92 = inttoptr i64 %91 to ptr
  store i64 0, ptr %92, align 8
  %93 = add i64 %1, 256
  %94 = inttoptr i64 %93 to ptr
  store i64 0, ptr %94, align 8
  %95 = add i64 %1, 264
  %96 = inttoptr i64 %95 to ptr
  store i64 0, ptr %96, align 8
  %97 = add i64 %36, 368
  %98 = inttoptr i64 %97 to ptr
  %99 = load i64, ptr %98, align 8
  %100 = icmp slt i64 %99, 1
  br i1 %100, label %187, label %101
101:
  %102 = add i64 %1, 272
  %103 = inttoptr i64 %102 to ptr
  br label %104
104:
  %105 = phi i64 [ 0, %101 ], [ %106, %104 ]
  %106 = add nuw nsw i64 %105, 1
  %107 = shl i64 %105, 3
  %108 = load i64, ptr %103, align 8
  %109 = add i64 %108, %107
  %110 = inttoptr i64 %109 to ptr
  store i64 0, ptr %110, align 8
  %111 = icmp eq i64 %106, %99
  br i1 %111, label %187, label %104
112:
  %113 = phi i8 [ %211, %202 ], [ 1, %187 ], [ 0, %119 ], [ 0, %114 ]
  store i8 %113, ptr %0, align 1
  ret void
114:
  %115 = add i64 %8, 64
  %116 = inttoptr i64 %115 to ptr
  %117 = load i64, ptr %116, align 8
  %118 = icmp eq i64 %117, 0
  br i1 %118, label %119, label %112
119:
  %120 = add i64 %1, 288
  %121 = inttoptr i64 %120 to ptr
  %122 = load i64, ptr %121, align 8
  %123 = and i64 %122, 4
  %124 = icmp eq i64 %123, 0
  br i1 %124, label %125, label %112
125:
  store i64 0, ptr %25, align 8
  %126 = load i64, ptr %27, align 8
  store i64 %126, ptr %30, align 8
  store i64 %33, ptr %35, align 8
  %127 = load i64, ptr %7, align 8
  %128 = load i64, ptr %19, align 8
  %129 = load i64, ptr %39, align 8
  %130 = icmp eq i64 %128, 0
  br i1 %130, label %131, label %143
131:
  %132 = add i64 %1, 184
  %133 = inttoptr i64 %132 to ptr
  %134 = load i64, ptr %133, align 8
  %135 = add i64 %1, 56
  %136 = inttoptr i64 %135 to ptr
  store i64 %129, ptr %136, align 8
  %137 = add i64 %1, 64
  %138 = inttoptr i64 %137 to ptr
  store i64 %134, ptr %138, align 8
  %139 = add i64 %127, 312
  %140 = inttoptr i64 %139 to ptr
  %141 = load i64, ptr %140, align 8
  %142 = icmp eq i64 %141, 0
  br i1 %142, label %171, label %152
143:
  %144 = add i64 %1, 56
  %145 = inttoptr i64 %144 to ptr
  store i64 %128, ptr %145, align 8
  %146 = add i64 %1, 64
  %147 = inttoptr i64 %146 to ptr
  store i64 %129, ptr %147, align 8
  %148 = add i64 %127, 312
  %149 = inttoptr i64 %148 to ptr
  %150 = load i64, ptr %149, align 8
  %151 = icmp eq i64 %150, 0
  br i1 %151, label %171, label %157
152:
  %153 = add i64 %127, 288
  %154 = inttoptr i64 %153 to ptr
  %155 = load i64, ptr %154, align 8
  %156 = shl i64 %155, 2
  br label %166
157:
  %158 = add i64 %127, 288
  %159 = inttoptr i64 %158 to ptr
  %160 = load i64, ptr %159, align 8
  %161 = shl i64 %160, 2
  %162 = add i64 %161, %128
  %163 = inttoptr i64 %162 to ptr
  %164 = load i32, ptr %163, align 4
  %165 = add i32 %164, 2
  br label %166
166:
  %167 = phi i64 [ %156, %152 ], [ %161, %157 ]
  %168 = phi i32 [ 3, %152 ], [ %165, %157 ]
  %169 = add i64 %167, %129
  %170 = inttoptr i64 %169 to ptr
  store i32 %168, ptr %170, align 4
  br label %171
171:
  store i64 1, ptr %84, align 8
  store i64 0, ptr %86, align 8
  store i64 0, ptr %88, align 8
  store i64 0, ptr %90, align 8
  store i64 0, ptr %92, align 8
  store i64 0, ptr %94, align 8
  store i64 0, ptr %96, align 8
  %172 = add i64 %127, 368
  %173 = inttoptr i64 %172 to ptr
  %174 = load i64, ptr %173, align 8
  %175 = icmp slt i64 %174, 1
  br i1 %175, label %202, label %176
176:
  %177 = add i64 %1, 272
  %178 = inttoptr i64 %177 to ptr
  br label %179
179:
  %180 = phi i64 [ 0, %176 ], [ %181, %179 ]
  %181 = add nuw nsw i64 %180, 1
  %182 = shl i64 %180, 3
  %183 = load i64, ptr %178, align 8
  %184 = add i64 %183, %182
  %185 = inttoptr i64 %184 to ptr
  store i64 0, ptr %185, align 8
  %186 = icmp eq i64 %181, %174
  br i1 %186, label %202, label %179
187:
  %188 = select i1 %9, i64 224, i64 232
  %189 = add i64 %8, %188
  %190 = inttoptr i64 %189 to ptr
  %191 = load i64, ptr %190, align 8
  %192 = add i64 %1, 88
  %193 = inttoptr i64 %192 to ptr
  %194 = load i64, ptr %193, align 8
  %195 = inttoptr i64 %194 to ptr
  %196 = tail call i64 %195(i64 %1, i64 %191)
  %197 = load i64, ptr %25, align 8
  %198 = icmp ne i64 %197, 0
  %199 = and i64 %197, 4
  %200 = icmp eq i64 %199, 0
  %201 = and i1 %198, %200
  br i1 %201, label %114, label %112
202:
  store i64 2, ptr %25, align 8
  %203 = add i64 %8, 216
  %204 = inttoptr i64 %203 to ptr
  %205 = load i64, ptr %204, align 8
  %206 = inttoptr i64 %205 to ptr
  %207 = tail call i64 %206(i64 %1)
  %208 = load i64, ptr %25, align 8
  %209 = and i64 %208, 3
  %210 = icmp eq i64 %209, 0
  %211 = zext i1 %210 to i8
  br label %112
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
  %15 = add i64 %14, 296
  %16 = inttoptr i64 %15 to ptr
  %17 = load i64, ptr %16, align 8
  %18 = shl nsw i64 %17, 3
  %19 = add i64 %14, 304
  %20 = inttoptr i64 %19 to ptr
  %21 = load i64, ptr %20, align 8
  %22 = shl nsw i64 %21, 4
  %23 = add i64 %18, %0
  %24 = add i64 %23, %22
  %25 = add nsw i64 %24, %18
  %26 = xor i64 %25, %0
  %27 = icmp slt i64 %26, 4096
  br i1 %27, label %28, label %117
28:
  %29 = add i64 %14, 288
  %30 = inttoptr i64 %29 to ptr
  %31 = load i64, ptr %30, align 8
  %32 = icmp slt i64 %31, 1
  br i1 %32, label %117, label %33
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
  br i1 %49, label %117, label %33
50:
  %51 = add i64 %4, 24
  %52 = inttoptr i64 %51 to ptr
  store i64 1, ptr %52, align 8
  %53 = add i64 %10, 288
  %54 = inttoptr i64 %53 to ptr
  %55 = load i64, ptr %54, align 8
  %56 = or i64 %55, 4
  store i64 %56, ptr %54, align 8
  %57 = lshr i64 %55, 2
  %58 = and i64 %57, 1
  %59 = xor i64 %58, 1
  br label %65
60:
  %61 = add i64 %10, 232
  %62 = inttoptr i64 %61 to ptr
  %63 = load i64, ptr %62, align 8
  %64 = icmp sgt i64 %63, %2
  br i1 %64, label %133, label %71
65:
  %66 = phi i64 [ 8, %50 ], [ 24, %110 ]
  %67 = phi i64 [ %59, %50 ], [ 1, %110 ]
  %68 = phi i64 [ 0, %50 ], [ %63, %110 ]
  %69 = add i64 %66, %4
  %70 = inttoptr i64 %69 to ptr
  store i64 %67, ptr %70, align 8
  br label %133
71:
  %72 = add i64 %10, 240
  %73 = inttoptr i64 %72 to ptr
  %74 = load i64, ptr %73, align 8
  %75 = add i64 %10, 248
  %76 = inttoptr i64 %75 to ptr
  %77 = load i64, ptr %76, align 8
  %78 = add i64 %63, %77
  %79 = sub i64 %74, %78
  store i64 %79, ptr %11, align 8
  %80 = inttoptr i64 %4 to ptr
  %81 = load i64, ptr %80, align 8
  %82 = load i64, ptr %76, align 8
  %83 = add nsw i64 %82, %81
  store i64 %83, ptr %80, align 8
  %84 = load i64, ptr %13, align 8
  %85 = add i64 %84, 368
  %86 = inttoptr i64 %85 to ptr
  %87 = load i64, ptr %86, align 8
  %88 = icmp slt i64 %87, 1
  br i1 %88, label %92, label %89
89:
  %90 = add i64 %10, 272
  %91 = inttoptr i64 %90 to ptr
  br label %120
92:
  %93 = add i64 %10, 256
  %94 = inttoptr i64 %93 to ptr
  %95 = load i64, ptr %94, align 8
  %96 = icmp eq i64 %95, 0
  br i1 %96, label %107, label %97
97:
  %98 = add i64 %10, 288
  %99 = inttoptr i64 %98 to ptr
  %100 = load i64, ptr %99, align 8
  %101 = or i64 %100, 2
  store i64 %101, ptr %99, align 8
  %102 = and i64 %100, 2
  %103 = icmp eq i64 %102, 0
  br i1 %103, label %104, label %107
104:
  %105 = add i64 %4, 16
  %106 = inttoptr i64 %105 to ptr
  store i64 1, ptr %106, align 8
  br label %107
107:
  %108 = load i64, ptr %73, align 8
  %109 = icmp eq i64 %108, 0
  br i1 %109, label %110, label %133
110:
  %111 = add i64 %10, 288
  %112 = inttoptr i64 %111 to ptr
  %113 = load i64, ptr %112, align 8
  %114 = or i64 %113, 8
  store i64 %114, ptr %112, align 8
  %115 = and i64 %113, 8
  %116 = icmp eq i64 %115, 0
  br i1 %116, label %133, label %65
117:
  store i8 0, ptr %7, align 1
  call fastcc void @0(ptr %7, i64 %10, i64 %0, i64 %1, i64 %2)
  %118 = load i8, ptr %7, align 1
  %119 = icmp eq i8 %118, 0
  br i1 %119, label %50, label %60
120:
  %121 = phi i64 [ 0, %89 ], [ %122, %120 ]
  %122 = add nuw nsw i64 %121, 1
  %123 = shl i64 %121, 3
  %124 = add i64 %123, %3
  %125 = inttoptr i64 %124 to ptr
  %126 = load i64, ptr %125, align 8
  %127 = load i64, ptr %91, align 8
  %128 = add i64 %127, %123
  %129 = inttoptr i64 %128 to ptr
  %130 = load i64, ptr %129, align 8
  %131 = add nsw i64 %130, %126
  store i64 %131, ptr %125, align 8
  %132 = icmp eq i64 %122, %87
  br i1 %132, label %92, label %120
133:
  %134 = phi i64 [ %63, %107 ], [ %63, %60 ], [ %63, %110 ], [ %68, %65 ]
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
  br i1 %12, label %13, label %64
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
  %26 = add nsw i64 %25, -2097152
  %27 = add i64 %7, 128
  %28 = inttoptr i64 %27 to ptr
  store i64 %26, ptr %28, align 8
  %29 = add i64 %16, 304
  %30 = inttoptr i64 %29 to ptr
  %31 = load i64, ptr %30, align 8
  %32 = shl nsw i64 %31, 3
  %33 = add nsw i64 %32, %0
  %34 = add i64 %7, 184
  %35 = inttoptr i64 %34 to ptr
  %36 = load i64, ptr %35, align 8
  %37 = add i64 %7, 56
  %38 = inttoptr i64 %37 to ptr
  store i64 %33, ptr %38, align 8
  %39 = add i64 %7, 64
  %40 = inttoptr i64 %39 to ptr
  store i64 %36, ptr %40, align 8
  %41 = add i64 %16, 240
  %42 = inttoptr i64 %41 to ptr
  %43 = load i64, ptr %42, align 8
  %44 = icmp eq i64 %43, 0
  br i1 %44, label %45, label %53
45:
  %46 = load i64, ptr %18, align 8
  %47 = icmp eq i64 %46, 0
  br i1 %47, label %64, label %48
48:
  %49 = load i64, ptr %9, align 8
  %50 = or i64 %49, 1
  store i64 %50, ptr %9, align 8
  %51 = and i64 %49, 1
  %52 = xor i64 %51, 1
  br label %64
53:
  %54 = add i64 %7, 88
  %55 = inttoptr i64 %54 to ptr
  %56 = load i64, ptr %55, align 8
  %57 = inttoptr i64 %56 to ptr
  %58 = tail call i64 %57(i64 %7, i64 %43)
  %59 = and i64 %58, -257
  %60 = icmp eq i64 %59, 2
  br i1 %60, label %62, label %61
61:
  store i64 2, ptr %18, align 8
  br label %62
62:
  %63 = icmp eq i64 %58, 258
  br i1 %63, label %45, label %48
64:
  %65 = phi i64 [ %52, %48 ], [ 0, %4 ], [ 0, %45 ]
  ret i64 %65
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
  %12 = add nsw i64 %11, -2097152
  %13 = add i64 %0, 128
  %14 = inttoptr i64 %13 to ptr
  store i64 %12, ptr %14, align 8
  %15 = add i64 %0, 32
  %16 = inttoptr i64 %15 to ptr
  %17 = load i64, ptr %16, align 8
  %18 = add i64 %17, 304
  %19 = inttoptr i64 %18 to ptr
  %20 = load i64, ptr %19, align 8
  %21 = icmp eq i64 %20, 0
  br i1 %21, label %98, label %22
22:
  %23 = shl nsw i64 %20, 3
  %24 = add nsw i64 %23, %1
  %25 = add i64 %17, 288
  %26 = inttoptr i64 %25 to ptr
  %27 = load i64, ptr %26, align 8
  %28 = add i64 %17, 280
  %29 = inttoptr i64 %28 to ptr
  %30 = load i64, ptr %29, align 8
  %31 = add i64 %17, 336
  %32 = inttoptr i64 %31 to ptr
  %33 = load i64, ptr %32, align 8
  %34 = icmp eq i64 %33, 0
  br i1 %34, label %54, label %35
35:
  %36 = add i64 %0, 192
  %37 = inttoptr i64 %36 to ptr
  %38 = load i64, ptr %37, align 8
  %39 = shl i64 %27, 2
  %40 = add i64 %39, %24
  %41 = inttoptr i64 %40 to ptr
  %42 = load i32, ptr %41, align 4
  %43 = add i64 %38, %39
  %44 = inttoptr i64 %43 to ptr
  store i32 %42, ptr %44, align 4
  %45 = add i64 %17, 320
  %46 = inttoptr i64 %45 to ptr
  %47 = load i64, ptr %46, align 8
  %48 = add i64 %17, 328
  %49 = inttoptr i64 %48 to ptr
  %50 = load i64, ptr %49, align 8
  %51 = or i64 %50, %30
  %52 = inttoptr i64 %47 to ptr
  %53 = tail call i64 %52(i64 %0, i64 %24, i64 %38, i64 %51)
  br label %54
54:
  %55 = phi i64 [ %38, %35 ], [ %24, %22 ]
  %56 = icmp eq i64 %30, 0
  br i1 %56, label %79, label %57
57:
  %58 = add i64 %0, 184
  %59 = inttoptr i64 %58 to ptr
  %60 = load i64, ptr %59, align 8
  %61 = add i64 %0, 56
  %62 = inttoptr i64 %61 to ptr
  store i64 %55, ptr %62, align 8
  %63 = add i64 %0, 64
  %64 = inttoptr i64 %63 to ptr
  store i64 %60, ptr %64, align 8
  %65 = load i64, ptr %9, align 8
  %66 = add i64 %0, 88
  %67 = inttoptr i64 %66 to ptr
  %68 = load i64, ptr %67, align 8
  %69 = inttoptr i64 %68 to ptr
  %70 = tail call i64 %69(i64 %0, i64 %30)
  %71 = load i64, ptr %4, align 8
  %72 = icmp eq i64 %71, 0
  br i1 %72, label %73, label %77
73:
  %74 = load i64, ptr %9, align 8
  %75 = sub nsw i64 %74, %65
  %76 = ashr i64 %75, 2
  br label %77
77:
  %78 = phi i64 [ %76, %73 ], [ 0, %57 ]
  store i64 %65, ptr %9, align 8
  br label %79
79:
  %80 = phi i64 [ %65, %77 ], [ %55, %54 ]
  %81 = phi i64 [ %78, %77 ], [ %27, %54 ]
  %82 = load i64, ptr %19, align 8
  %83 = shl i64 %82, 3
  %84 = add i64 %1, -8
  %85 = add i64 %84, %83
  %86 = inttoptr i64 %85 to ptr
  store i64 0, ptr %86, align 8
  %87 = icmp slt i64 %81, 1
  br i1 %87, label %98, label %88
88:
  %89 = phi i64 [ %90, %88 ], [ 0, %79 ]
  %90 = add nuw nsw i64 %89, 1
  %91 = shl i64 %89, 2
  %92 = add i64 %91, %80
  %93 = inttoptr i64 %92 to ptr
  %94 = load i32, ptr %93, align 4
  %95 = add i64 %91, %1
  %96 = inttoptr i64 %95 to ptr
  store i32 %94, ptr %96, align 4
  %97 = icmp eq i64 %81, %90
  br i1 %97, label %98, label %88
98:
  %99 = load i64, ptr %4, align 8
  ret i64 %99
}
declare i64 @llvm.cttz.i64(i64, i1 immarg)
define i64 @collect_edges(i64 %0, ptr readonly %1, i64 %2, ptr readonly %3, i64 %4, ptr %5, i64 %6, i64 %7, i64 %8, ptr %9, i64 %10, ptr writeonly %11, i64 %12, i64 %13) nounwind {
  %15 = alloca i8, align 1
  %16 = add i64 %0, 32
  %17 = inttoptr i64 %16 to ptr
  %18 = load i64, ptr %17, align 8
  %19 = add i64 %18, 304
  %20 = inttoptr i64 %19 to ptr
  %21 = load i64, ptr %20, align 8
  %22 = shl nsw i64 %21, 3
  %23 = add i64 %18, 296
  %24 = inttoptr i64 %23 to ptr
  %25 = load i64, ptr %24, align 8
  %26 = ptrtoint ptr %5 to i64
  %27 = add nsw i64 %10, -1
  %28 = sub i64 %27, %8
  %29 = icmp slt i64 %28, 1
  br i1 %29, label %590, label %30
30:
  %31 = getelementptr i64, ptr %9, i64 %8
  %32 = icmp slt i64 %8, 0
  %33 = select i1 %32, i64 %10, i64 0
  %34 = getelementptr i64, ptr %31, i64 %33
  %35 = load i64, ptr %34, align 8
  %36 = load i64, ptr %1, align 8
  %37 = add i64 %36, 424
  %38 = inttoptr i64 %37 to ptr
  %39 = load i64, ptr %38, align 8
  %40 = getelementptr i8, ptr %3, i64 8
  %41 = add i64 %0, 232
  %42 = inttoptr i64 %41 to ptr
  %43 = add i64 %0, 112
  %44 = inttoptr i64 %43 to ptr
  %45 = shl nsw i64 %7, 3
  %46 = icmp sgt i64 %39, 4
  %47 = add nsw i64 %39, -1
  %48 = icmp slt i64 %39, 2
  %49 = and i64 %47, -9223372036854775807
  %50 = icmp eq i64 %49, 1
  %51 = icmp ugt i64 %47, 1
  %52 = zext i1 %51 to i64
  %53 = zext i1 %50 to i64
  %54 = add nuw nsw i64 %53, %52
  %55 = and i64 %39, 1
  %56 = icmp eq i64 %55, 0
  %57 = shl i64 %47, 3
  %58 = tail call i64 @llvm.usub.sat.i64(i64 %39, i64 12)
  %59 = icmp sgt i64 %58, 0
  %60 = shl nsw i64 %58, 3
  %61 = sub nsw i64 %39, %58
  %62 = shl i64 %61, 2
  %63 = and i64 %62, -8
  %64 = add i64 %63, -16
  %65 = shl i64 %39, 3
  %66 = add i64 %65, -32
  %67 = icmp sgt i64 %39, 3
  %68 = and i64 %39, 2
  %69 = icmp eq i64 %68, 0
  %70 = add nsw i64 %61, -4
  %71 = shl i64 %70, 2
  %72 = and i64 %71, -8
  %73 = shl i64 %70, 3
  %74 = icmp eq i64 %13, 0
  %75 = shl nsw i64 %25, 3
  %76 = icmp sgt i64 %25, 3
  %77 = and i64 %25, 2
  %78 = icmp eq i64 %77, 0
  %79 = and i64 %25, 1
  %80 = icmp eq i64 %79, 0
  %81 = add i64 %0, 200
  %82 = inttoptr i64 %81 to ptr
  %83 = tail call i64 @llvm.usub.sat.i64(i64 %25, i64 12)
  %84 = icmp sgt i64 %83, 0
  %85 = shl nsw i64 %83, 3
  %86 = sub nsw i64 %25, %83
  %87 = add nsw i64 %86, -4
  %88 = shl i64 %87, 2
  %89 = and i64 %88, -8
  %90 = shl i64 %87, 3
  %91 = icmp eq i64 %54, 0
  %92 = select i1 %48, i1 true, i1 %91
  br label %93
93:
  %94 = phi i64 [ %35, %30 ], [ %332, %331 ]
  %95 = phi i64 [ %28, %30 ], [ %97, %331 ]
  %96 = phi i64 [ %8, %30 ], [ %98, %331 ]
  %97 = add nsw i64 %95, -1
  %98 = add i64 %96, 1
  %99 = load i64, ptr %40, align 8
  %100 = icmp slt i64 %96, %99
  br i1 %100, label %108, label %101
101:
  %102 = phi i64 [ %103, %101 ], [ 0, %93 ]
  %103 = add nuw nsw i64 %102, 1
  %104 = getelementptr i64, ptr %3, i64 %102
  %105 = getelementptr i8, ptr %104, i64 16
  %106 = load i64, ptr %105, align 8
  %107 = icmp slt i64 %96, %106
  br i1 %107, label %108, label %101
108:
  %109 = phi i64 [ 0, %93 ], [ %103, %101 ]
  %110 = getelementptr i64, ptr %1, i64 %109
  %111 = load i64, ptr %110, align 8
  %112 = add i64 %111, 64
  %113 = inttoptr i64 %112 to ptr
  %114 = load i64, ptr %113, align 8
  %115 = inttoptr i64 %111 to ptr
  %116 = load i64, ptr %115, align 8
  %117 = getelementptr i64, ptr %3, i64 %109
  %118 = load i64, ptr %117, align 8
  %119 = shl nsw i64 %116, 3
  %120 = sub nsw i64 %96, %118
  %121 = mul nsw i64 %119, %120
  %122 = add nsw i64 %121, %114
  store i8 0, ptr %15, align 1
  call fastcc void @0(ptr %15, i64 %0, i64 %122, i64 %26, i64 %6)
  %123 = load i8, ptr %15, align 1
  %124 = icmp eq i8 %123, 0
  br i1 %124, label %590, label %125
125:
  %126 = load i64, ptr %42, align 8
  %127 = icmp sgt i64 %126, %6
  %128 = add nsw i64 %126, %94
  %129 = icmp sgt i64 %128, %12
  %130 = select i1 %127, i1 true, i1 %129
  br i1 %130, label %590, label %131
131:
  %132 = load i64, ptr %44, align 8
  %133 = icmp slt i64 %126, 1
  br i1 %133, label %331, label %339
134:
  br i1 %59, label %135, label %177
135:
  %136 = phi i64 [ %175, %135 ], [ 0, %134 ]
  %137 = phi i64 [ %174, %135 ], [ -7046029254386353131, %134 ]
  %138 = shl nsw i64 %136, 3
  %139 = add nsw i64 %138, %343
  %140 = inttoptr i64 %139 to ptr
  %141 = load <8 x i32>, ptr %140, align 8
  %142 = add i64 %139, 32
  %143 = inttoptr i64 %142 to ptr
  %144 = load <8 x i32>, ptr %143, align 8
  %145 = add i64 %139, 64
  %146 = inttoptr i64 %145 to ptr
  %147 = load <8 x i32>, ptr %146, align 8
  %148 = add <8 x i32> %141, <i32 2145886104, i32 -1810434672, i32 -1650235394, i32 -1753684272, i32 -167560557, i32 1812092621, i32 -522700185, i32 -1397173567>
  %149 = bitcast <8 x i32> %148 to <4 x i64>
  %150 = bitcast <8 x i32> %148 to <4 x i64>
  %151 = and <4 x i64> %150, splat (i64 4294967295)
  %152 = lshr <4 x i64> %149, splat (i64 32)
  %153 = mul nuw <4 x i64> %151, %152
  %154 = add <8 x i32> %144, <i32 -1386084873, i32 1624758174, i32 -1058379633, i32 -357306927, i32 -46177682, i32 -1803772536, i32 -1443729616, i32 1839513038>
  %155 = bitcast <8 x i32> %154 to <4 x i64>
  %156 = bitcast <8 x i32> %154 to <4 x i64>
  %157 = and <4 x i64> %156, splat (i64 4294967295)
  %158 = lshr <4 x i64> %155, splat (i64 32)
  %159 = mul nuw <4 x i64> %157, %158
  %160 = add <8 x i32> %147, <i32 -2102075694, i32 -1998450473, i32 1129608853, i32 -2077914250, i32 -2098812115, i32 -1298191371, i32 136309310, i32 1205697524>
  %161 = bitcast <8 x i32> %160 to <4 x i64>
  %162 = bitcast <8 x i32> %160 to <4 x i64>
  %163 = and <4 x i64> %162, splat (i64 4294967295)
  %164 = lshr <4 x i64> %161, splat (i64 32)
  %165 = mul nuw <4 x i64> %163, %164
  %166 = add <4 x i64> %159, %153
  %167 = add <4 x i64> %166, %165
  %168 = tail call i64 @llvm.vector.reduce.add.v4i64(<4 x i64> %167)
  %169 = xor i64 %168, %137
  %170 = zext i64 %169 to i128
  %171 = mul nuw i128 %170, 15485907386658061715
  %172 = lshr i128 %171, 64
  %173 = xor i128 %172, %171
  %174 = trunc i128 %173 to i64
  %175 = add nuw nsw i64 %136, 12
  %176 = icmp slt i64 %175, %58
  br i1 %176, label %135, label %177
177:
  %178 = phi i64 [ -7046029254386353131, %134 ], [ %174, %135 ]
  %179 = add nsw i64 %343, %60
  %180 = inttoptr i64 %179 to ptr
  %181 = load <8 x i32>, ptr %180, align 8
  %182 = add i64 %64, %179
  %183 = inttoptr i64 %182 to ptr
  %184 = load <8 x i32>, ptr %183, align 8
  %185 = add i64 %66, %343
  %186 = inttoptr i64 %185 to ptr
  %187 = load <8 x i32>, ptr %186, align 8
  %188 = add <8 x i32> %181, <i32 2145886104, i32 -1810434672, i32 -1650235394, i32 -1753684272, i32 -167560557, i32 1812092621, i32 -522700185, i32 -1397173567>
  %189 = bitcast <8 x i32> %188 to <4 x i64>
  %190 = bitcast <8 x i32> %188 to <4 x i64>
  %191 = and <4 x i64> %190, splat (i64 4294967295)
  %192 = lshr <4 x i64> %189, splat (i64 32)
  %193 = mul nuw <4 x i64> %191, %192
  %194 = add <8 x i32> %184, <i32 -1386084873, i32 1624758174, i32 -1058379633, i32 -357306927, i32 -46177682, i32 -1803772536, i32 -1443729616, i32 1839513038>
  %195 = bitcast <8 x i32> %194 to <4 x i64>
  %196 = bitcast <8 x i32> %194 to <4 x i64>
  %197 = and <4 x i64> %196, splat (i64 4294967295)
  %198 = lshr <4 x i64> %195, splat (i64 32)
  %199 = mul nuw <4 x i64> %197, %198
  %200 = add <8 x i32> %187, <i32 -2102075694, i32 -1998450473, i32 1129608853, i32 -2077914250, i32 -2098812115, i32 -1298191371, i32 136309310, i32 1205697524>
  %201 = bitcast <8 x i32> %200 to <4 x i64>
  %202 = bitcast <8 x i32> %200 to <4 x i64>
  %203 = and <4 x i64> %202, splat (i64 4294967295)
  %204 = lshr <4 x i64> %201, splat (i64 32)
  %205 = mul nuw <4 x i64> %203, %204
  %206 = add <4 x i64> %199, %193
  %207 = add <4 x i64> %206, %205
  %208 = tail call i64 @llvm.vector.reduce.add.v4i64(<4 x i64> %207)
  %209 = xor i64 %208, %178
  %210 = zext i64 %209 to i128
  %211 = mul nuw i128 %210, 15485907386658061715
  %212 = lshr i128 %211, 64
  %213 = xor i128 %212, %211
  %214 = trunc i128 %213 to i64
  br label %257
215:
  br i1 %92, label %216, label %233
216:
  %217 = phi i64 [ -7046029254386353131, %215 ], [ %255, %235 ]
  br i1 %56, label %223, label %218
218:
  %219 = add i64 %343, %57
  %220 = inttoptr i64 %219 to ptr
  %221 = load i64, ptr %220, align 8
  %222 = xor i64 %221, %217
  br label %223
223:
  %224 = phi i64 [ %222, %218 ], [ %217, %216 ]
  %225 = lshr i64 %224, 32
  %226 = xor i64 %225, %224
  %227 = mul i64 %226, -2960836687051489901
  %228 = lshr i64 %227, 32
  %229 = xor i64 %228, %227
  %230 = mul i64 %229, -2960836687051489901
  %231 = lshr i64 %230, 32
  %232 = xor i64 %231, %230
  br label %257
233:
  %234 = add i64 %343, 8
  br label %235
235:
  %236 = phi i64 [ -7046029254386353131, %233 ], [ %255, %235 ]
  %237 = phi i64 [ 0, %233 ], [ %240, %235 ]
  %238 = phi i64 [ %54, %233 ], [ %239, %235 ]
  %239 = add nsw i64 %238, -1
  %240 = add nuw nsw i64 %237, 2
  %241 = shl i64 %237, 3
  %242 = add i64 %241, %343
  %243 = inttoptr i64 %242 to ptr
  %244 = load i64, ptr %243, align 8
  %245 = xor i64 %244, -2960836687051489901
  %246 = add i64 %234, %241
  %247 = inttoptr i64 %246 to ptr
  %248 = load i64, ptr %247, align 8
  %249 = xor i64 %248, %236
  %250 = zext i64 %245 to i128
  %251 = zext i64 %249 to i128
  %252 = mul nuw i128 %251, %250
  %253 = lshr i128 %252, 64
  %254 = xor i128 %253, %252
  %255 = trunc i128 %254 to i64
  %256 = icmp sgt i64 %238, 1
  br i1 %256, label %235, label %216
257:
  %258 = phi i64 [ %214, %177 ], [ %232, %223 ]
  %259 = or i64 %258, 4294967296
  %260 = shl i64 %340, 3
  %261 = add i64 %260, %132
  %262 = inttoptr i64 %261 to ptr
  store i64 %259, ptr %262, align 8
  %263 = and i64 %258, 4294967295
  %264 = mul i64 %263, %2
  %265 = lshr i64 %264, 32
  %266 = getelementptr i64, ptr %1, i64 %265
  %267 = load i64, ptr %266, align 8
  %268 = add i64 %267, 104
  %269 = inttoptr i64 %268 to ptr
  %270 = load i64, ptr %269, align 8
  %271 = sub nsw i64 64, %270
  %272 = lshr i64 %259, %271
  %273 = shl nsw i64 %272, 6
  %274 = add i64 %267, 96
  %275 = inttoptr i64 %274 to ptr
  %276 = load i64, ptr %275, align 8
  %277 = add nsw i64 %273, %276
  %278 = inttoptr i64 %277 to ptr
  tail call void @llvm.prefetch.p0(ptr %278, i32 0, i32 3, i32 1)
  %279 = icmp eq i64 %126, %341
  br i1 %279, label %344, label %339
280:
  %281 = getelementptr i64, ptr %3, i64 %354
  %282 = load i64, ptr %281, align 8
  %283 = add nsw i64 %282, %403
  %284 = icmp slt i64 %345, 0
  %285 = select i1 %284, i64 %12, i64 0
  %286 = getelementptr i32, ptr %11, i64 %345
  %287 = getelementptr i32, ptr %286, i64 %285
  %288 = trunc i64 %283 to i32
  store i32 %288, ptr %287, align 4
  %289 = shl i64 %283, 32
  %290 = ashr exact i64 %289, 32
  %291 = icmp ne i64 %290, %96
  br i1 %74, label %326, label %292
292:
  %293 = add nsw i64 %358, %22
  %294 = mul nsw i64 %75, %345
  %295 = add nsw i64 %294, %13
  br i1 %76, label %296, label %307
296:
  %297 = phi i64 [ %304, %296 ], [ 0, %292 ]
  %298 = shl nsw i64 %297, 3
  %299 = add nsw i64 %298, %293
  %300 = add nsw i64 %298, %295
  %301 = inttoptr i64 %299 to ptr
  %302 = load <4 x i64>, ptr %301, align 8
  %303 = inttoptr i64 %300 to ptr
  store <4 x i64> %302, ptr %303, align 8
  %304 = add nuw nsw i64 %297, 4
  %305 = add nuw nsw i64 %297, 8
  %306 = icmp sgt i64 %305, %25
  br i1 %306, label %307, label %296
307:
  %308 = phi i64 [ 0, %292 ], [ %304, %296 ]
  br i1 %78, label %317, label %309
309:
  %310 = shl nsw i64 %308, 3
  %311 = add nsw i64 %310, %293
  %312 = add nsw i64 %310, %295
  %313 = inttoptr i64 %311 to ptr
  %314 = load <2 x i64>, ptr %313, align 8
  %315 = inttoptr i64 %312 to ptr
  store <2 x i64> %314, ptr %315, align 8
  %316 = add nsw i64 %308, 2
  br label %317
317:
  %318 = phi i64 [ %316, %309 ], [ %308, %307 ]
  br i1 %80, label %500, label %319
319:
  %320 = shl i64 %318, 3
  %321 = add i64 %320, %293
  %322 = inttoptr i64 %321 to ptr
  %323 = load i64, ptr %322, align 8
  %324 = add i64 %320, %295
  %325 = inttoptr i64 %324 to ptr
  store i64 %323, ptr %325, align 8
  br label %500
326:
  %327 = phi i1 [ %589, %587 ], [ %291, %280 ]
  %328 = zext i1 %327 to i64
  %329 = add nsw i64 %345, %328
  %330 = icmp eq i64 %126, %347
  br i1 %330, label %331, label %344
331:
  %332 = phi i64 [ %94, %131 ], [ %329, %326 ]
  %333 = icmp slt i64 %96, -1
  %334 = select i1 %333, i64 %10, i64 0
  %335 = getelementptr i64, ptr %9, i64 %96
  %336 = getelementptr i8, ptr %335, i64 8
  %337 = getelementptr i64, ptr %336, i64 %334
  store i64 %332, ptr %337, align 8
  %338 = icmp sgt i64 %95, 1
  br i1 %338, label %93, label %590
339:
  %340 = phi i64 [ %341, %257 ], [ 0, %131 ]
  %341 = add nuw nsw i64 %340, 1
  %342 = mul nsw i64 %340, %45
  %343 = add nsw i64 %342, %26
  br i1 %46, label %134, label %215
344:
  %345 = phi i64 [ %329, %326 ], [ %94, %257 ]
  %346 = phi i64 [ %347, %326 ], [ 0, %257 ]
  %347 = add nuw nsw i64 %346, 1
  %348 = shl i64 %346, 3
  %349 = add i64 %348, %132
  %350 = inttoptr i64 %349 to ptr
  %351 = load i64, ptr %350, align 8
  %352 = and i64 %351, 4294967295
  %353 = mul i64 %352, %2
  %354 = lshr i64 %353, 32
  %355 = getelementptr i64, ptr %1, i64 %354
  %356 = load i64, ptr %355, align 8
  %357 = mul nsw i64 %346, %45
  %358 = add nsw i64 %357, %26
  %359 = add i64 %356, 96
  %360 = inttoptr i64 %359 to ptr
  %361 = load i64, ptr %360, align 8
  %362 = add i64 %356, 104
  %363 = inttoptr i64 %362 to ptr
  %364 = load i64, ptr %363, align 8
  %365 = add i64 %356, 64
  %366 = inttoptr i64 %365 to ptr
  %367 = load i64, ptr %366, align 8
  %368 = shl i64 64, %364
  %369 = add nsw i64 %368, -1
  %370 = sub nsw i64 64, %364
  %371 = lshr i64 %351, %370
  %372 = shl nsw i64 %371, 6
  %373 = lshr i64 %351, 32
  %374 = trunc nuw i64 %373 to i32
  %375 = insertelement <8 x i32> poison, i32 %374, i64 0
  %376 = shufflevector <8 x i32> %375, <8 x i32> poison, <8 x i32> zeroinitializer
  %377 = inttoptr i64 %358 to ptr
  %378 = add nsw i64 %358, %60
  %379 = inttoptr i64 %378 to ptr
  %380 = add i64 %378, %72
  %381 = inttoptr i64 %380 to ptr
  %382 = add i64 %378, %73
  %383 = inttoptr i64 %382 to ptr
  br label %384
384:
  %385 = phi i64 [ %372, %344 ], [ %494, %492 ]
  %386 = add nsw i64 %385, %361
  %387 = inttoptr i64 %386 to ptr
  %388 = load <16 x i32>, ptr %387, align 64
  %389 = shufflevector <16 x i32> %388, <16 x i32> poison, <8 x i32> <i32 1, i32 3, i32 5, i32 7, i32 9, i32 11, i32 13, i32 15>
  %390 = icmp eq <8 x i32> %389, %376
  %391 = bitcast <8 x i1> %390 to i8
  %392 = icmp eq i8 %391, 0
  br i1 %392, label %488, label %393
393:
  %394 = zext i8 %391 to i64
  br label %395
395:
  %396 = phi i64 [ %486, %484 ], [ %394, %393 ]
  %397 = tail call i64 @llvm.cttz.i64(i64 %396, i1 false)
  %398 = shl nuw nsw i64 %397, 3
  %399 = add i64 %398, %386
  %400 = inttoptr i64 %399 to ptr
  %401 = load i64, ptr %400, align 8
  %402 = and i64 %401, 4294967295
  %403 = add nsw i64 %402, -1
  %404 = mul nsw i64 %403, %45
  %405 = add nsw i64 %404, %367
  br i1 %67, label %406, label %463
406:
  br i1 %59, label %407, label %440
407:
  %408 = phi i64 [ %437, %407 ], [ 0, %406 ]
  %409 = phi i64 [ %438, %407 ], [ 0, %406 ]
  %410 = shl nsw i64 %409, 3
  %411 = add nsw i64 %410, %405
  %412 = add nsw i64 %410, %358
  %413 = inttoptr i64 %411 to ptr
  %414 = load <4 x i64>, ptr %413, align 8
  %415 = add i64 %411, 32
  %416 = inttoptr i64 %415 to ptr
  %417 = load <4 x i64>, ptr %416, align 8
  %418 = add i64 %411, 64
  %419 = inttoptr i64 %418 to ptr
  %420 = load <4 x i64>, ptr %419, align 8
  %421 = inttoptr i64 %412 to ptr
  %422 = load <4 x i64>, ptr %421, align 8
  %423 = add i64 %412, 32
  %424 = inttoptr i64 %423 to ptr
  %425 = load <4 x i64>, ptr %424, align 8
  %426 = add i64 %412, 64
  %427 = inttoptr i64 %426 to ptr
  %428 = load <4 x i64>, ptr %427, align 8
  %429 = icmp ne <4 x i64> %414, %422
  %430 = icmp ne <4 x i64> %417, %425
  %431 = or <4 x i1> %429, %430
  %432 = icmp ne <4 x i64> %420, %428
  %433 = or <4 x i1> %431, %432
  %434 = bitcast <4 x i1> %433 to i4
  %435 = icmp ne i4 %434, 0
  %436 = zext i1 %435 to i64
  %437 = or i64 %408, %436
  %438 = add nuw nsw i64 %409, 12
  %439 = icmp slt i64 %438, %58
  br i1 %439, label %407, label %440
440:
  %441 = phi i64 [ 0, %406 ], [ %437, %407 ]
  %442 = add nsw i64 %405, %60
  %443 = inttoptr i64 %442 to ptr
  %444 = load <4 x i64>, ptr %443, align 8
  %445 = add i64 %442, %72
  %446 = inttoptr i64 %445 to ptr
  %447 = load <4 x i64>, ptr %446, align 8
  %448 = add i64 %442, %73
  %449 = inttoptr i64 %448 to ptr
  %450 = load <4 x i64>, ptr %449, align 8
  %451 = load <4 x i64>, ptr %379, align 8
  %452 = load <4 x i64>, ptr %381, align 8
  %453 = load <4 x i64>, ptr %383, align 8
  %454 = icmp ne <4 x i64> %444, %451
  %455 = icmp ne <4 x i64> %447, %452
  %456 = or <4 x i1> %454, %455
  %457 = icmp ne <4 x i64> %450, %453
  %458 = or <4 x i1> %456, %457
  %459 = bitcast <4 x i1> %458 to i4
  %460 = icmp ne i4 %459, 0
  %461 = zext i1 %460 to i64
  %462 = or i64 %441, %461
  br label %495
463:
  br i1 %69, label %471, label %464
464:
  %465 = inttoptr i64 %405 to ptr
  %466 = load <2 x i64>, ptr %465, align 8
  %467 = load <2 x i64>, ptr %377, align 8
  %468 = icmp ne <2 x i64> %466, %467
  %469 = bitcast <2 x i1> %468 to i2
  %470 = zext i2 %469 to i64
  br label %471
471:
  %472 = phi i64 [ %470, %464 ], [ 0, %463 ]
  %473 = phi i64 [ 16, %464 ], [ 0, %463 ]
  br i1 %56, label %495, label %474
474:
  %475 = add i64 %473, %405
  %476 = inttoptr i64 %475 to ptr
  %477 = load i64, ptr %476, align 8
  %478 = add i64 %473, %358
  %479 = inttoptr i64 %478 to ptr
  %480 = load i64, ptr %479, align 8
  %481 = icmp ne i64 %477, %480
  %482 = zext i1 %481 to i64
  %483 = or i64 %472, %482
  br label %495
484:
  %485 = add nsw i64 %396, -1
  %486 = and i64 %485, %396
  %487 = icmp eq i64 %486, 0
  br i1 %487, label %488, label %395
488:
  %489 = icmp eq <8 x i32> %389, zeroinitializer
  %490 = bitcast <8 x i1> %489 to i8
  %491 = icmp eq i8 %490, 0
  br i1 %491, label %492, label %590
492:
  %493 = add nsw i64 %385, 64
  %494 = and i64 %493, %369
  br label %384
495:
  %496 = phi i64 [ %462, %440 ], [ %483, %474 ], [ %472, %471 ]
  %497 = icmp eq i64 %496, 0
  br i1 %497, label %498, label %484
498:
  %499 = icmp eq i64 %402, 0
  br i1 %499, label %590, label %280
500:
  %501 = load i64, ptr %82, align 8
  br i1 %76, label %502, label %565
502:
  br i1 %84, label %503, label %536
503:
  %504 = phi i64 [ %534, %503 ], [ 0, %502 ]
  %505 = phi i64 [ %533, %503 ], [ 0, %502 ]
  %506 = shl nsw i64 %504, 3
  %507 = add nsw i64 %506, %293
  %508 = add nsw i64 %506, %501
  %509 = inttoptr i64 %507 to ptr
  %510 = load <4 x i64>, ptr %509, align 8
  %511 = add i64 %507, 32
  %512 = inttoptr i64 %511 to ptr
  %513 = load <4 x i64>, ptr %512, align 8
  %514 = add i64 %507, 64
  %515 = inttoptr i64 %514 to ptr
  %516 = load <4 x i64>, ptr %515, align 8
  %517 = inttoptr i64 %508 to ptr
  %518 = load <4 x i64>, ptr %517, align 8
  %519 = add i64 %508, 32
  %520 = inttoptr i64 %519 to ptr
  %521 = load <4 x i64>, ptr %520, align 8
  %522 = add i64 %508, 64
  %523 = inttoptr i64 %522 to ptr
  %524 = load <4 x i64>, ptr %523, align 8
  %525 = icmp ne <4 x i64> %510, %518
  %526 = icmp ne <4 x i64> %513, %521
  %527 = or <4 x i1> %525, %526
  %528 = icmp ne <4 x i64> %516, %524
  %529 = or <4 x i1> %527, %528
  %530 = bitcast <4 x i1> %529 to i4
  %531 = icmp ne i4 %530, 0
  %532 = zext i1 %531 to i64
  %533 = or i64 %505, %532
  %534 = add nuw nsw i64 %504, 12
  %535 = icmp slt i64 %534, %83
  br i1 %535, label %503, label %536
536:
  %537 = phi i64 [ 0, %502 ], [ %533, %503 ]
  %538 = add nsw i64 %293, %85
  %539 = add nsw i64 %501, %85
  %540 = inttoptr i64 %538 to ptr
  %541 = load <4 x i64>, ptr %540, align 8
  %542 = add i64 %538, %89
  %543 = inttoptr i64 %542 to ptr
  %544 = load <4 x i64>, ptr %543, align 8
  %545 = add i64 %538, %90
  %546 = inttoptr i64 %545 to ptr
  %547 = load <4 x i64>, ptr %546, align 8
  %548 = inttoptr i64 %539 to ptr
  %549 = load <4 x i64>, ptr %548, align 8
  %550 = add i64 %539, %89
  %551 = inttoptr i64 %550 to ptr
  %552 = load <4 x i64>, ptr %551, align 8
  %553 = add i64 %539, %90
  %554 = inttoptr i64 %553 to ptr
  %555 = load <4 x i64>, ptr %554, align 8
  %556 = icmp ne <4 x i64> %541, %549
  %557 = icmp ne <4 x i64> %544, %552
  %558 = or <4 x i1> %556, %557
  %559 = icmp ne <4 x i64> %547, %555
  %560 = or <4 x i1> %558, %559
  %561 = bitcast <4 x i1> %560 to i4
  %562 = icmp ne i4 %561, 0
  %563 = zext i1 %562 to i64
  %564 = or i64 %537, %563
  br label %587
565:
  br i1 %78, label %574, label %566
566:
  %567 = inttoptr i64 %293 to ptr
  %568 = load <2 x i64>, ptr %567, align 8
  %569 = inttoptr i64 %501 to ptr
  %570 = load <2 x i64>, ptr %569, align 8
  %571 = icmp ne <2 x i64> %568, %570
  %572 = bitcast <2 x i1> %571 to i2
  %573 = zext i2 %572 to i64
  br label %574
574:
  %575 = phi i64 [ 16, %566 ], [ 0, %565 ]
  %576 = phi i64 [ %573, %566 ], [ 0, %565 ]
  br i1 %80, label %587, label %577
577:
  %578 = add i64 %575, %293
  %579 = inttoptr i64 %578 to ptr
  %580 = load i64, ptr %579, align 8
  %581 = add i64 %575, %501
  %582 = inttoptr i64 %581 to ptr
  %583 = load i64, ptr %582, align 8
  %584 = icmp ne i64 %580, %583
  %585 = zext i1 %584 to i64
  %586 = or i64 %576, %585
  br label %587
587:
  %588 = phi i64 [ %564, %536 ], [ %586, %577 ], [ %576, %574 ]
  %589 = icmp ne i64 %588, 0
  br label %326
590:
  %591 = phi i64 [ %96, %498 ], [ %27, %14 ], [ %96, %488 ], [ %27, %331 ], [ %96, %108 ], [ %96, %125 ]
  ret i64 %591
}
define i64 @evaluate_formula(i64 %0, i64 %1, ptr readonly %2, i64 %3, ptr readonly %4, i64 %5, ptr readonly %6, i64 %7, ptr readonly %8, i64 %9, ptr writeonly %10, i64 %11) nounwind {
  %13 = add i64 %0, 32
  %14 = inttoptr i64 %13 to ptr
  %15 = load i64, ptr %14, align 8
  %16 = add i64 %15, 304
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
  %31 = add nsw i64 %30, -2097152
  %32 = add i64 %0, 128
  %33 = inttoptr i64 %32 to ptr
  store i64 %31, ptr %33, align 8
  %34 = tail call i64 @llvm.smax.i64(i64 %7, i64 0)
  %35 = getelementptr i8, ptr %4, i64 8
  %36 = add i64 %0, 56
  %37 = inttoptr i64 %36 to ptr
  %38 = add i64 %0, 64
  %39 = inttoptr i64 %38 to ptr
  %40 = icmp eq i64 %9, 0
  %41 = add i64 %15, 296
  %42 = inttoptr i64 %41 to ptr
  %43 = icmp eq i64 %1, 0
  %44 = add i64 %0, 88
  %45 = inttoptr i64 %44 to ptr
  br label %46
46:
  %47 = phi i64 [ 0, %12 ], [ %50, %129 ]
  %48 = icmp eq i64 %47, %34
  br i1 %48, label %134, label %49
49:
  %50 = add nuw i64 %47, 1
  %51 = getelementptr i32, ptr %6, i64 %47
  %52 = load i32, ptr %51, align 4
  %53 = load i64, ptr %35, align 8
  %54 = sext i32 %52 to i64
  %55 = icmp sgt i64 %53, %54
  br i1 %55, label %63, label %56
56:
  %57 = phi i64 [ %58, %56 ], [ 0, %49 ]
  %58 = add nuw nsw i64 %57, 1
  %59 = getelementptr i64, ptr %4, i64 %57
  %60 = getelementptr i8, ptr %59, i64 16
  %61 = load i64, ptr %60, align 8
  %62 = icmp sgt i64 %61, %54
  br i1 %62, label %63, label %56
63:
  %64 = phi i64 [ 0, %49 ], [ %58, %56 ]
  %65 = getelementptr i64, ptr %2, i64 %64
  %66 = load i64, ptr %65, align 8
  %67 = add i64 %66, 64
  %68 = inttoptr i64 %67 to ptr
  %69 = load i64, ptr %68, align 8
  %70 = inttoptr i64 %66 to ptr
  %71 = load i64, ptr %70, align 8
  %72 = getelementptr i64, ptr %4, i64 %64
  %73 = load i64, ptr %72, align 8
  %74 = sub nsw i64 %54, %73
  %75 = mul i64 %74, %71
  %76 = add i64 %75, %18
  %77 = shl i64 %76, 3
  %78 = add i64 %77, %69
  store i64 %78, ptr %37, align 8
  store i64 %21, ptr %39, align 8
  br i1 %40, label %118, label %79
79:
  %80 = getelementptr i64, ptr %8, i64 %47
  %81 = load i64, ptr %80, align 8
  %82 = load i64, ptr %42, align 8
  %83 = icmp sgt i64 %82, 3
  br i1 %83, label %84, label %95
84:
  %85 = phi i64 [ %92, %84 ], [ 0, %79 ]
  %86 = shl nsw i64 %85, 3
  %87 = add nsw i64 %86, %81
  %88 = add nsw i64 %86, %21
  %89 = inttoptr i64 %87 to ptr
  %90 = load <4 x i64>, ptr %89, align 8
  %91 = inttoptr i64 %88 to ptr
  store <4 x i64> %90, ptr %91, align 8
  %92 = add nuw nsw i64 %85, 4
  %93 = add nuw nsw i64 %85, 8
  %94 = icmp sgt i64 %93, %82
  br i1 %94, label %95, label %84
95:
  %96 = phi i64 [ 0, %79 ], [ %92, %84 ]
  %97 = and i64 %82, 2
  %98 = icmp eq i64 %97, 0
  br i1 %98, label %107, label %99
99:
  %100 = shl nsw i64 %96, 3
  %101 = add nsw i64 %100, %81
  %102 = add nsw i64 %100, %21
  %103 = inttoptr i64 %101 to ptr
  %104 = load <2 x i64>, ptr %103, align 8
  %105 = inttoptr i64 %102 to ptr
  store <2 x i64> %104, ptr %105, align 8
  %106 = add nsw i64 %96, 2
  br label %107
107:
  %108 = phi i64 [ %106, %99 ], [ %96, %95 ]
  %109 = and i64 %82, 1
  %110 = icmp eq i64 %109, 0
  br i1 %110, label %118, label %111
111:
  %112 = shl i64 %108, 3
  %113 = add i64 %112, %81
  %114 = inttoptr i64 %113 to ptr
  %115 = load i64, ptr %114, align 8
  %116 = add i64 %112, %21
  %117 = inttoptr i64 %116 to ptr
  store i64 %115, ptr %117, align 8
  br label %118
118:
  br i1 %43, label %129, label %119
119:
  %120 = load i64, ptr %45, align 8
  %121 = inttoptr i64 %120 to ptr
  %122 = tail call i64 %121(i64 %0, i64 %1)
  %123 = and i64 %122, -257
  %124 = icmp eq i64 %123, 2
  br i1 %124, label %126, label %125
125:
  store i64 2, ptr %23, align 8
  br label %126
126:
  %127 = icmp eq i64 %122, 258
  %128 = zext i1 %127 to i8
  br label %129
129:
  %130 = phi i8 [ %128, %126 ], [ 1, %118 ]
  %131 = getelementptr i8, ptr %10, i64 %47
  store i8 %130, ptr %131, align 1
  %132 = load i64, ptr %23, align 8
  %133 = icmp eq i64 %132, 0
  br i1 %133, label %46, label %134
134:
  %135 = phi i64 [ %47, %129 ], [ %7, %46 ]
  ret i64 %135
}
declare i64 @llvm.smin.i64(i64, i64)
declare i64 @llvm.smax.i64(i64, i64)
declare i64 @llvm.umin.i64(i64, i64)
declare i64 @llvm.usub.sat.i64(i64, i64)
declare i64 @llvm.vector.reduce.add.v4i64(<4 x i64>)
