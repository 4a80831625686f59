; made from f4bd587232c3eaebc6679e4f2561f08043f070980755bb9f0661523df0abd82d
; by Numba 0.68.1, llvmlite 0.50.0, Python 3.14; python tests/generate_kernels.py writes it again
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
  %23 = add i64 %0, 384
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
define i64 @retry(i64 %0, i64 %1, i64 %2) nounwind {
  %4 = add i64 %0, 40
  %5 = inttoptr i64 %4 to ptr
  %6 = load i64, ptr %5, align 8
  %7 = icmp ne i64 %6, 0
  %8 = and i64 %6, 4
  %9 = icmp eq i64 %8, 0
  %10 = and i1 %7, %9
  br i1 %10, label %35, label %11
11:
  %12 = shl nsw i64 %1, 7
  %13 = add i64 %0, 2097752
  %14 = add i64 %13, %12
  %15 = inttoptr i64 %14 to ptr
  %16 = load i64, ptr %15, align 8
  %17 = add nsw i64 %16, 1
  store i64 %17, ptr %15, align 8
  store i64 0, ptr %5, align 8
  %18 = add i64 %0, 48
  %19 = inttoptr i64 %18 to ptr
  store i64 %2, ptr %19, align 8
  %20 = add i64 %0, 384
  %21 = inttoptr i64 %20 to ptr
  %22 = load i64, ptr %21, align 8
  %23 = add i64 %0, 32
  %24 = inttoptr i64 %23 to ptr
  %25 = load i64, ptr %24, align 8
  %26 = add i64 %25, 224
  %27 = inttoptr i64 %26 to ptr
  %28 = load i64, ptr %27, align 8
  store i64 %28, ptr %21, align 8
  %29 = shl i64 %1, 3
  %30 = add i64 %28, %29
  %31 = inttoptr i64 %30 to ptr
  %32 = load i64, ptr %31, align 8
  %33 = inttoptr i64 %32 to ptr
  %34 = tail call i64 %33(i64 %0)
  store i64 %22, ptr %21, align 8
  br label %35
35:
  %36 = phi i64 [ %34, %11 ], [ 0, %3 ]
  ret i64 %36
}
define noundef i64 @retry_steps(i64 %0, i64 %1) nounwind {
  %3 = add i64 %0, 40
  %4 = inttoptr i64 %3 to ptr
  %5 = load i64, ptr %4, align 8
  %6 = icmp ne i64 %5, 0
  %7 = and i64 %5, 4
  %8 = icmp eq i64 %7, 0
  %9 = and i1 %6, %8
  br i1 %9, label %17, label %10
10:
  %11 = shl nsw i64 %1, 7
  %12 = add i64 %0, 2097752
  %13 = add i64 %12, %11
  %14 = inttoptr i64 %13 to ptr
  %15 = load i64, ptr %14, align 8
  %16 = add nsw i64 %15, 1
  store i64 %16, ptr %14, align 8
  store i64 8, ptr %4, align 8
  br label %17
17:
  ret i64 0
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
  %94 = add i64 %0, 344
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
  %176 = add i64 %0, 384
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
  %296 = add i64 %0, 352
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
  %451 = phi i64 [ 30, %445 ], [ 12, %410 ], [ %449, %447 ]
  %452 = mul nsw i64 %451, %442
  %453 = add i64 %0, 152
  %454 = inttoptr i64 %453 to ptr
  %455 = load i64, ptr %454, align 8
  %456 = add i64 %0, 352
  %457 = inttoptr i64 %456 to ptr
  %458 = load i64, ptr %457, align 8
  %459 = icmp slt i64 %455, %458
  br i1 %459, label %303, label %300
460:
  %461 = phi i64 [ 30, %402 ], [ 12, %398 ], [ %406, %404 ]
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
  %542 = add i64 %0, 336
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
define noundef i64 @keep_ids(i64 %0, i64 %1, i64 %2) nounwind {
  %4 = add i64 %0, 56
  %5 = inttoptr i64 %4 to ptr
  %6 = load i64, ptr %5, align 8
  %7 = add i64 %0, 64
  %8 = inttoptr i64 %7 to ptr
  %9 = load i64, ptr %8, align 8
  %10 = add i64 %0, 32
  %11 = inttoptr i64 %10 to ptr
  %12 = load i64, ptr %11, align 8
  %13 = add i64 %12, 320
  %14 = inttoptr i64 %13 to ptr
  %15 = load i64, ptr %14, align 8
  %16 = add nsw i64 %15, -8
  %17 = icmp eq i64 %2, 0
  br i1 %17, label %40, label %18
18:
  %19 = phi i64 [ %37, %18 ], [ %2, %3 ]
  %20 = phi i64 [ %38, %18 ], [ %1, %3 ]
  %21 = tail call i64 @llvm.smin.i64(i64 %16, i64 %20)
  %22 = shl nsw i64 %21, 2
  %23 = add nsw i64 %22, %6
  %24 = add nsw i64 %22, %9
  %25 = sub nsw i64 %20, %21
  %26 = shl i64 %19, %25
  %27 = trunc i64 %26 to i32
  %28 = insertelement <8 x i32> poison, i32 %27, i64 0
  %29 = shufflevector <8 x i32> %28, <8 x i32> poison, <8 x i32> zeroinitializer
  %30 = and <8 x i32> %29, <i32 1, i32 2, i32 4, i32 8, i32 16, i32 32, i32 64, i32 128>
  %31 = icmp eq <8 x i32> %30, zeroinitializer
  %32 = inttoptr i64 %23 to ptr
  %33 = load <8 x i32>, ptr %32, align 4
  %34 = inttoptr i64 %24 to ptr
  %35 = load <8 x i32>, ptr %34, align 4
  %36 = select <8 x i1> %31, <8 x i32> %35, <8 x i32> %33
  store <8 x i32> %36, ptr %34, align 4
  %37 = lshr i64 %19, 8
  %38 = add nsw i64 %20, 8
  %39 = icmp eq i64 %37, 0
  br i1 %39, label %40, label %18
40:
  ret i64 0
}
define noundef i64 @save_next(i64 %0, i64 %1) nounwind {
  %3 = add i64 %0, 32
  %4 = inttoptr i64 %3 to ptr
  %5 = load i64, ptr %4, align 8
  %6 = add i64 %5, 328
  %7 = inttoptr i64 %6 to ptr
  %8 = load i64, ptr %7, align 8
  %9 = add i64 %0, 64
  %10 = inttoptr i64 %9 to ptr
  %11 = load i64, ptr %10, align 8
  %12 = icmp slt i64 %8, 4
  br i1 %12, label %24, label %13
13:
  %14 = phi i64 [ %22, %13 ], [ 4, %2 ]
  %15 = phi i64 [ %14, %13 ], [ 0, %2 ]
  %16 = shl nsw i64 %15, 3
  %17 = add nsw i64 %16, %11
  %18 = add nsw i64 %16, %1
  %19 = inttoptr i64 %17 to ptr
  %20 = load <4 x i64>, ptr %19, align 8
  %21 = inttoptr i64 %18 to ptr
  store <4 x i64> %20, ptr %21, align 8
  %22 = add nuw nsw i64 %14, 4
  %23 = icmp sgt i64 %22, %8
  br i1 %23, label %24, label %13
24:
  %25 = phi i64 [ 0, %2 ], [ %14, %13 ]
  %26 = and i64 %8, 2
  %27 = icmp eq i64 %26, 0
  br i1 %27, label %36, label %28
28:
  %29 = shl nsw i64 %25, 3
  %30 = add nsw i64 %29, %11
  %31 = add nsw i64 %29, %1
  %32 = inttoptr i64 %30 to ptr
  %33 = load <2 x i64>, ptr %32, align 8
  %34 = inttoptr i64 %31 to ptr
  store <2 x i64> %33, ptr %34, align 8
  %35 = or disjoint i64 %25, 2
  br label %36
36:
  %37 = phi i64 [ %35, %28 ], [ %25, %24 ]
  %38 = and i64 %8, 1
  %39 = icmp eq i64 %38, 0
  br i1 %39, label %47, label %40
40:
  %41 = shl i64 %37, 3
  %42 = add i64 %41, %11
  %43 = inttoptr i64 %42 to ptr
  %44 = load i64, ptr %43, align 8
  %45 = add i64 %41, %1
  %46 = inttoptr i64 %45 to ptr
  store i64 %44, ptr %46, align 8
  br label %47
47:
  ret i64 0
}
define noundef i64 @restore_next(i64 %0, i64 %1) nounwind {
  %3 = add i64 %0, 32
  %4 = inttoptr i64 %3 to ptr
  %5 = load i64, ptr %4, align 8
  %6 = add i64 %5, 328
  %7 = inttoptr i64 %6 to ptr
  %8 = load i64, ptr %7, align 8
  %9 = add i64 %0, 64
  %10 = inttoptr i64 %9 to ptr
  %11 = load i64, ptr %10, align 8
  %12 = icmp slt i64 %8, 4
  br i1 %12, label %24, label %13
13:
  %14 = phi i64 [ %22, %13 ], [ 4, %2 ]
  %15 = phi i64 [ %14, %13 ], [ 0, %2 ]
  %16 = shl nsw i64 %15, 3
  %17 = add nsw i64 %16, %1
  %18 = add nsw i64 %16, %11
  %19 = inttoptr i64 %17 to ptr
  %20 = load <4 x i64>, ptr %19, align 8
  %21 = inttoptr i64 %18 to ptr
  store <4 x i64> %20, ptr %21, align 8
  %22 = add nuw nsw i64 %14, 4
  %23 = icmp sgt i64 %22, %8
  br i1 %23, label %24, label %13
24:
  %25 = phi i64 [ 0, %2 ], [ %14, %13 ]
  %26 = and i64 %8, 2
  %27 = icmp eq i64 %26, 0
  br i1 %27, label %36, label %28
28:
  %29 = shl nsw i64 %25, 3
  %30 = add nsw i64 %29, %1
  %31 = add nsw i64 %29, %11
  %32 = inttoptr i64 %30 to ptr
  %33 = load <2 x i64>, ptr %32, align 8
  %34 = inttoptr i64 %31 to ptr
  store <2 x i64> %33, ptr %34, align 8
  %35 = or disjoint i64 %25, 2
  br label %36
36:
  %37 = phi i64 [ %35, %28 ], [ %25, %24 ]
  %38 = and i64 %8, 1
  %39 = icmp eq i64 %38, 0
  br i1 %39, label %47, label %40
40:
  %41 = shl i64 %37, 3
  %42 = add i64 %41, %1
  %43 = inttoptr i64 %42 to ptr
  %44 = load i64, ptr %43, align 8
  %45 = add i64 %41, %11
  %46 = inttoptr i64 %45 to ptr
  store i64 %44, ptr %46, align 8
  br label %47
47:
  ret i64 0
}
define noundef i64 @emit(i64 %0) nounwind {
  %2 = add i64 %0, 40
  %3 = inttoptr i64 %2 to ptr
  %4 = load i64, ptr %3, align 8
  %5 = icmp eq i64 %4, 0
  br i1 %5, label %6, label %533
6:
  %7 = add i64 %0, 32
  %8 = inttoptr i64 %7 to ptr
  %9 = load i64, ptr %8, align 8
  %10 = add i64 %0, 192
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
  %22 = add i64 %0, 264
  %23 = inttoptr i64 %22 to ptr
  %24 = load i64, ptr %23, align 8
  %25 = add i64 %0, 232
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
  %37 = icmp ne i64 %12, 0
  %38 = select i1 %37, i64 %12, i64 %15
  %39 = load i64, ptr %8, align 8
  %40 = add i64 %39, 336
  %41 = inttoptr i64 %40 to ptr
  %42 = load i64, ptr %41, align 8
  %43 = add i64 %39, 328
  %44 = inttoptr i64 %43 to ptr
  %45 = load i64, ptr %44, align 8
  %46 = add i64 %0, 224
  %47 = inttoptr i64 %46 to ptr
  %48 = load i64, ptr %47, align 8
  %49 = add i64 %0, 200
  %50 = inttoptr i64 %49 to ptr
  %51 = load i64, ptr %50, align 8
  %52 = add nsw i64 %45, %42
  %53 = mul nsw i64 %48, %52
  %54 = add nsw i64 %53, %42
  %55 = shl nsw i64 %54, 3
  %56 = add nsw i64 %55, %51
  %57 = add i64 %0, 208
  %58 = inttoptr i64 %57 to ptr
  %59 = load i64, ptr %58, align 8
  %60 = icmp slt i64 %48, %59
  %61 = select i1 %60, i64 %56, i64 %15
  %62 = icmp sgt i64 %45, 6
  br i1 %62, label %63, label %96
63:
  %64 = phi i64 [ %72, %63 ], [ 4, %6 ]
  %65 = phi i64 [ %64, %63 ], [ 0, %6 ]
  %66 = shl nsw i64 %65, 3
  %67 = add nsw i64 %66, %15
  %68 = add nsw i64 %66, %61
  %69 = inttoptr i64 %67 to ptr
  %70 = load <4 x i64>, ptr %69, align 8
  %71 = inttoptr i64 %68 to ptr
  store <4 x i64> %70, ptr %71, align 8
  %72 = add nuw nsw i64 %64, 4
  %73 = icmp sgt i64 %72, %45
  br i1 %73, label %74, label %63
74:
  %75 = and i64 %45, 2
  %76 = icmp eq i64 %75, 0
  br i1 %76, label %85, label %77
77:
  %78 = shl nsw i64 %64, 3
  %79 = add nsw i64 %78, %15
  %80 = add nsw i64 %78, %61
  %81 = inttoptr i64 %79 to ptr
  %82 = load <2 x i64>, ptr %81, align 8
  %83 = inttoptr i64 %80 to ptr
  store <2 x i64> %82, ptr %83, align 8
  %84 = or disjoint i64 %64, 2
  br label %85
85:
  %86 = phi i64 [ %84, %77 ], [ %64, %74 ]
  %87 = and i64 %45, 1
  %88 = icmp eq i64 %87, 0
  br i1 %88, label %100, label %89
89:
  %90 = shl i64 %86, 3
  %91 = add i64 %90, %15
  %92 = inttoptr i64 %91 to ptr
  %93 = load i64, ptr %92, align 8
  %94 = add i64 %90, %61
  %95 = inttoptr i64 %94 to ptr
  store i64 %93, ptr %95, align 8
  br label %100
96:
  %97 = tail call i64 @llvm.smax.i64(i64 %45, i64 0)
  %98 = shl nuw nsw i64 %97, 1
  %99 = icmp slt i64 %45, 1
  br i1 %99, label %515, label %171
100:
  %101 = tail call i64 @llvm.usub.sat.i64(i64 %45, i64 12)
  %102 = icmp samesign ugt i64 %45, 12
  br i1 %102, label %103, label %136
103:
  %104 = phi i64 [ %134, %103 ], [ 0, %100 ]
  %105 = phi i64 [ %133, %103 ], [ 0, %100 ]
  %106 = shl nsw i64 %104, 3
  %107 = add nsw i64 %106, %15
  %108 = add nsw i64 %106, %38
  %109 = inttoptr i64 %107 to ptr
  %110 = load <4 x i64>, ptr %109, align 8
  %111 = add i64 %107, 32
  %112 = inttoptr i64 %111 to ptr
  %113 = load <4 x i64>, ptr %112, align 8
  %114 = add i64 %107, 64
  %115 = inttoptr i64 %114 to ptr
  %116 = load <4 x i64>, ptr %115, align 8
  %117 = inttoptr i64 %108 to ptr
  %118 = load <4 x i64>, ptr %117, align 8
  %119 = add i64 %108, 32
  %120 = inttoptr i64 %119 to ptr
  %121 = load <4 x i64>, ptr %120, align 8
  %122 = add i64 %108, 64
  %123 = inttoptr i64 %122 to ptr
  %124 = load <4 x i64>, ptr %123, align 8
  %125 = icmp ne <4 x i64> %110, %118
  %126 = icmp ne <4 x i64> %113, %121
  %127 = or <4 x i1> %125, %126
  %128 = icmp ne <4 x i64> %116, %124
  %129 = or <4 x i1> %127, %128
  %130 = bitcast <4 x i1> %129 to i4
  %131 = icmp ne i4 %130, 0
  %132 = zext i1 %131 to i64
  %133 = or i64 %105, %132
  %134 = add nuw nsw i64 %104, 12
  %135 = icmp samesign ult i64 %134, %101
  br i1 %135, label %103, label %136
136:
  %137 = phi i64 [ 0, %100 ], [ %133, %103 ]
  %138 = shl nsw i64 %101, 3
  %139 = add nsw i64 %138, %15
  %140 = inttoptr i64 %139 to ptr
  %141 = load <4 x i64>, ptr %140, align 8
  %142 = add nsw i64 %138, %38
  %143 = inttoptr i64 %142 to ptr
  %144 = load <4 x i64>, ptr %143, align 8
  %145 = icmp ne <4 x i64> %141, %144
  %146 = sub nsw i64 %45, %101
  %147 = add nsw i64 %146, -4
  %148 = shl i64 %147, 2
  %149 = and i64 %148, -8
  %150 = add i64 %149, %139
  %151 = inttoptr i64 %150 to ptr
  %152 = load <4 x i64>, ptr %151, align 8
  %153 = add i64 %149, %142
  %154 = inttoptr i64 %153 to ptr
  %155 = load <4 x i64>, ptr %154, align 8
  %156 = icmp ne <4 x i64> %152, %155
  %157 = or <4 x i1> %145, %156
  %158 = shl i64 %147, 3
  %159 = add i64 %158, %139
  %160 = inttoptr i64 %159 to ptr
  %161 = load <4 x i64>, ptr %160, align 8
  %162 = add i64 %158, %142
  %163 = inttoptr i64 %162 to ptr
  %164 = load <4 x i64>, ptr %163, align 8
  %165 = icmp ne <4 x i64> %161, %164
  %166 = or <4 x i1> %157, %165
  %167 = bitcast <4 x i1> %166 to i4
  %168 = icmp ne i4 %167, 0
  %169 = zext i1 %168 to i64
  %170 = or i64 %137, %169
  br label %515
171:
  %172 = phi i64 [ %184, %171 ], [ 0, %96 ]
  %173 = phi i64 [ %174, %171 ], [ 0, %96 ]
  %174 = add nuw nsw i64 %173, 1
  %175 = shl i64 %173, 2
  %176 = add i64 %175, %15
  %177 = inttoptr i64 %176 to ptr
  %178 = load i32, ptr %177, align 4
  %179 = add i64 %175, %38
  %180 = inttoptr i64 %179 to ptr
  %181 = load i32, ptr %180, align 4
  %182 = xor i32 %181, %178
  %183 = zext i32 %182 to i64
  %184 = or i64 %172, %183
  %185 = add i64 %175, %61
  %186 = inttoptr i64 %185 to ptr
  store i32 %178, ptr %186, align 4
  %187 = icmp eq i64 %174, %98
  br i1 %187, label %515, label %171
188:
  %189 = add i64 %9, 408
  %190 = inttoptr i64 %189 to ptr
  %191 = load i64, ptr %190, align 8
  %192 = icmp eq i64 %191, 0
  br i1 %192, label %223, label %193
193:
  %194 = add i64 %0, 256
  %195 = inttoptr i64 %194 to ptr
  %196 = load i64, ptr %195, align 8
  %197 = add i64 %0, 272
  %198 = inttoptr i64 %197 to ptr
  %199 = load i64, ptr %198, align 8
  %200 = or i64 %199, %196
  %201 = add i64 %0, 248
  %202 = inttoptr i64 %201 to ptr
  %203 = load i64, ptr %202, align 8
  %204 = or i64 %200, %203
  %205 = icmp eq i64 %204, 0
  br i1 %205, label %206, label %533
206:
  store i64 1, ptr %195, align 8
  %207 = add i64 %9, 288
  %208 = inttoptr i64 %207 to ptr
  %209 = load i64, ptr %208, align 8
  %210 = icmp eq i64 %209, 0
  br i1 %210, label %533, label %211
211:
  %212 = add i64 %0, 88
  %213 = inttoptr i64 %212 to ptr
  %214 = load i64, ptr %213, align 8
  %215 = inttoptr i64 %214 to ptr
  %216 = tail call i64 %215(i64 %0, i64 %209)
  %217 = and i64 %216, -257
  %218 = icmp eq i64 %217, 2
  br i1 %218, label %533, label %219
219:
  %220 = load i64, ptr %3, align 8
  %221 = icmp eq i64 %220, 8
  br i1 %221, label %533, label %222
222:
  store i64 2, ptr %3, align 8
  br label %533
223:
  %224 = add i64 %0, 56
  %225 = inttoptr i64 %224 to ptr
  store i64 %15, ptr %225, align 8
  %226 = add i64 %0, 64
  %227 = inttoptr i64 %226 to ptr
  store i64 %18, ptr %227, align 8
  %228 = add i64 %9, 296
  %229 = inttoptr i64 %228 to ptr
  %230 = load i64, ptr %229, align 8
  %231 = icmp eq i64 %230, 0
  br i1 %231, label %246, label %232
232:
  %233 = add i64 %0, 88
  %234 = inttoptr i64 %233 to ptr
  %235 = load i64, ptr %234, align 8
  %236 = inttoptr i64 %235 to ptr
  %237 = tail call i64 %236(i64 %0, i64 %230)
  %238 = and i64 %237, -257
  %239 = icmp eq i64 %238, 2
  br i1 %239, label %244, label %240
240:
  %241 = load i64, ptr %3, align 8
  %242 = icmp eq i64 %241, 8
  br i1 %242, label %244, label %243
243:
  store i64 2, ptr %3, align 8
  br label %244
244:
  %245 = icmp ne i64 %237, 258
  br label %246
246:
  %247 = phi i1 [ %245, %244 ], [ false, %223 ]
  %248 = xor i1 %37, true
  %249 = or i1 %247, %248
  br i1 %249, label %255, label %250
250:
  store i64 %12, ptr %225, align 8
  store i64 %15, ptr %227, align 8
  %251 = add i64 %9, 304
  %252 = inttoptr i64 %251 to ptr
  %253 = load i64, ptr %252, align 8
  %254 = icmp eq i64 %253, 0
  br i1 %254, label %257, label %519
255:
  %256 = or i1 %37, %247
  br i1 %256, label %436, label %257
257:
  %258 = load i64, ptr %8, align 8
  %259 = load i64, ptr %47, align 8
  %260 = add nsw i64 %259, 1
  store i64 %260, ptr %47, align 8
  %261 = load i64, ptr %58, align 8
  %262 = icmp slt i64 %259, %261
  br i1 %262, label %263, label %441
263:
  %264 = add i64 %258, 336
  %265 = inttoptr i64 %264 to ptr
  %266 = load i64, ptr %265, align 8
  %267 = add i64 %258, 328
  %268 = inttoptr i64 %267 to ptr
  %269 = load i64, ptr %268, align 8
  %270 = load i64, ptr %50, align 8
  %271 = shl i64 %259, 3
  %272 = add nsw i64 %269, %266
  %273 = mul nsw i64 %272, %271
  %274 = add nsw i64 %273, %270
  %275 = add i64 %0, 216
  %276 = inttoptr i64 %275 to ptr
  %277 = load i64, ptr %276, align 8
  %278 = icmp eq i64 %277, 0
  br i1 %278, label %283, label %279
279:
  %280 = load i64, ptr %30, align 8
  %281 = add i64 %277, %271
  %282 = inttoptr i64 %281 to ptr
  store i64 %280, ptr %282, align 8
  br label %283
283:
  %284 = icmp eq i64 %266, 0
  br i1 %284, label %441, label %285
285:
  %286 = add i64 %0, 280
  %287 = inttoptr i64 %286 to ptr
  %288 = load i64, ptr %287, align 8
  %289 = icmp eq i64 %288, 0
  br i1 %289, label %290, label %441
290:
  %291 = load i64, ptr %8, align 8
  %292 = add i64 %291, 336
  %293 = inttoptr i64 %292 to ptr
  %294 = load i64, ptr %293, align 8
  %295 = shl nsw i64 %294, 3
  %296 = add i64 %0, 48
  %297 = inttoptr i64 %296 to ptr
  %298 = load i64, ptr %297, align 8
  %299 = add i64 %295, %274
  %300 = add i64 %291, 368
  %301 = inttoptr i64 %300 to ptr
  %302 = add i64 %0, 88
  %303 = inttoptr i64 %302 to ptr
  %304 = load i64, ptr %301, align 8
  %305 = icmp eq i64 %304, 0
  br i1 %305, label %423, label %306
306:
  %307 = add i64 %291, 352
  %308 = inttoptr i64 %307 to ptr
  %309 = add i64 %291, 360
  %310 = inttoptr i64 %309 to ptr
  %311 = add i64 %291, 312
  %312 = inttoptr i64 %311 to ptr
  %313 = add i64 %291, 328
  %314 = inttoptr i64 %313 to ptr
  %315 = load i64, ptr %314, align 8
  %316 = add i64 %315, %294
  %317 = shl i64 %316, 3
  %318 = load i64, ptr %312, align 8
  %319 = load i64, ptr %310, align 8
  %320 = or i64 %319, %318
  %321 = load i64, ptr %308, align 8
  %322 = inttoptr i64 %321 to ptr
  %323 = tail call i64 %322(i64 %0, i64 %299, i64 %317, i64 1, i64 %320)
  %324 = load i64, ptr %8, align 8
  %325 = add i64 %324, 336
  %326 = inttoptr i64 %325 to ptr
  br label %423
327:
  %328 = add i64 %425, 312
  %329 = inttoptr i64 %328 to ptr
  %330 = load i64, ptr %329, align 8
  %331 = icmp eq i64 %330, 0
  %332 = add i64 %425, 432
  %333 = inttoptr i64 %332 to ptr
  br i1 %331, label %334, label %372
334:
  %335 = load i64, ptr %333, align 8
  %336 = ashr i64 %335, 1
  %337 = icmp slt i64 %336, 4
  br i1 %337, label %349, label %338
338:
  %339 = phi i64 [ %347, %338 ], [ 4, %334 ]
  %340 = phi i64 [ %339, %338 ], [ 0, %334 ]
  %341 = shl nsw i64 %340, 3
  %342 = add nsw i64 %341, %426
  %343 = add nsw i64 %341, %274
  %344 = inttoptr i64 %342 to ptr
  %345 = load <4 x i64>, ptr %344, align 8
  %346 = inttoptr i64 %343 to ptr
  store <4 x i64> %345, ptr %346, align 8
  %347 = add nuw nsw i64 %339, 4
  %348 = icmp sgt i64 %347, %336
  br i1 %348, label %349, label %338
349:
  %350 = phi i64 [ 0, %334 ], [ %339, %338 ]
  %351 = and i64 %335, 4
  %352 = icmp eq i64 %351, 0
  br i1 %352, label %361, label %353
353:
  %354 = shl nsw i64 %350, 3
  %355 = add nsw i64 %354, %426
  %356 = add nsw i64 %354, %274
  %357 = inttoptr i64 %355 to ptr
  %358 = load <2 x i64>, ptr %357, align 8
  %359 = inttoptr i64 %356 to ptr
  store <2 x i64> %358, ptr %359, align 8
  %360 = or disjoint i64 %350, 2
  br label %361
361:
  %362 = phi i64 [ %360, %353 ], [ %350, %349 ]
  %363 = and i64 %335, 2
  %364 = icmp eq i64 %363, 0
  br i1 %364, label %372, label %365
365:
  %366 = shl i64 %362, 3
  %367 = add i64 %366, %426
  %368 = inttoptr i64 %367 to ptr
  %369 = load i64, ptr %368, align 8
  %370 = add i64 %366, %274
  %371 = inttoptr i64 %370 to ptr
  store i64 %369, ptr %371, align 8
  br label %372
372:
  %373 = phi i64 [ %336, %361 ], [ %336, %365 ], [ 0, %327 ]
  %374 = shl nsw i64 %373, 1
  %375 = load i64, ptr %333, align 8
  %376 = sub i64 %375, %374
  %377 = icmp slt i64 %376, 1
  br i1 %377, label %422, label %395
378:
  %379 = load i64, ptr %17, align 8
  store i64 %426, ptr %225, align 8
  store i64 %379, ptr %227, align 8
  %380 = load i64, ptr %297, align 8
  %381 = add i64 %425, 312
  %382 = inttoptr i64 %381 to ptr
  %383 = load i64, ptr %382, align 8
  %384 = load i64, ptr %303, align 8
  %385 = inttoptr i64 %384 to ptr
  %386 = tail call i64 %385(i64 %0, i64 %383)
  %387 = load i64, ptr %3, align 8
  %388 = icmp eq i64 %387, 0
  br i1 %388, label %389, label %422
389:
  %390 = load i64, ptr %297, align 8
  %391 = sub nsw i64 %390, %380
  %392 = freeze i64 %391
  %393 = ashr i64 %392, 2
  %394 = icmp slt i64 %393, 1
  br i1 %394, label %422, label %412
395:
  %396 = phi i64 [ %398, %395 ], [ %376, %372 ]
  %397 = phi i64 [ %399, %395 ], [ %374, %372 ]
  %398 = add nsw i64 %396, -1
  %399 = add i64 %397, 1
  %400 = shl i64 %397, 3
  %401 = add i64 %400, %434
  %402 = inttoptr i64 %401 to ptr
  %403 = load i64, ptr %402, align 8
  %404 = shl i64 %403, 2
  %405 = add i64 %404, %426
  %406 = inttoptr i64 %405 to ptr
  %407 = load i32, ptr %406, align 4
  %408 = shl i64 %397, 2
  %409 = add i64 %408, %274
  %410 = inttoptr i64 %409 to ptr
  store i32 %407, ptr %410, align 4
  %411 = icmp samesign ugt i64 %396, 1
  br i1 %411, label %395, label %422
412:
  %413 = phi i64 [ %414, %412 ], [ 0, %389 ]
  %414 = add nuw nsw i64 %413, 1
  %415 = shl i64 %413, 2
  %416 = add i64 %415, %380
  %417 = inttoptr i64 %416 to ptr
  %418 = load i32, ptr %417, align 4
  %419 = add i64 %415, %274
  %420 = inttoptr i64 %419 to ptr
  store i32 %418, ptr %420, align 4
  %421 = icmp eq i64 %414, %393
  br i1 %421, label %422, label %412
422:
  store i64 %298, ptr %297, align 8
  br label %441
423:
  %424 = phi ptr [ %326, %306 ], [ %293, %290 ]
  %425 = phi i64 [ %324, %306 ], [ %291, %290 ]
  %426 = phi i64 [ %323, %306 ], [ %299, %290 ]
  %427 = load i64, ptr %424, align 8
  %428 = shl i64 %427, 3
  %429 = add i64 %274, -8
  %430 = add i64 %429, %428
  %431 = inttoptr i64 %430 to ptr
  store i64 0, ptr %431, align 8
  %432 = add i64 %425, 424
  %433 = inttoptr i64 %432 to ptr
  %434 = load i64, ptr %433, align 8
  %435 = icmp eq i64 %434, 0
  br i1 %435, label %378, label %327
436:
  %437 = add i64 %0, 240
  %438 = inttoptr i64 %437 to ptr
  %439 = load i64, ptr %438, align 8
  %440 = add nsw i64 %439, %21
  store i64 %440, ptr %438, align 8
  br label %441
441:
  %442 = phi i1 [ false, %436 ], [ true, %285 ], [ true, %283 ], [ true, %257 ], [ true, %422 ]
  %443 = add i64 %0, 272
  %444 = inttoptr i64 %443 to ptr
  %445 = load i64, ptr %444, align 8
  %446 = icmp eq i64 %445, 0
  br i1 %446, label %447, label %500
447:
  %448 = add i64 %0, 248
  %449 = inttoptr i64 %448 to ptr
  %450 = load i64, ptr %449, align 8
  %451 = icmp eq i64 %450, 0
  br i1 %451, label %452, label %500
452:
  store i64 %15, ptr %225, align 8
  store i64 %18, ptr %227, align 8
  br i1 %442, label %472, label %453
453:
  %454 = add i64 %9, 272
  %455 = inttoptr i64 %454 to ptr
  %456 = load i64, ptr %455, align 8
  %457 = icmp eq i64 %456, 0
  br i1 %457, label %472, label %458
458:
  %459 = add i64 %0, 88
  %460 = inttoptr i64 %459 to ptr
  %461 = load i64, ptr %460, align 8
  %462 = inttoptr i64 %461 to ptr
  %463 = tail call i64 %462(i64 %0, i64 %456)
  %464 = and i64 %463, -257
  %465 = icmp eq i64 %464, 2
  br i1 %465, label %470, label %466
466:
  %467 = load i64, ptr %3, align 8
  %468 = icmp eq i64 %467, 8
  br i1 %468, label %470, label %469
469:
  store i64 2, ptr %3, align 8
  br label %470
470:
  %471 = icmp eq i64 %463, 258
  br label %472
472:
  %473 = phi i1 [ true, %452 ], [ %471, %470 ], [ true, %453 ]
  br i1 %37, label %474, label %475
474:
  store i64 %12, ptr %225, align 8
  store i64 %15, ptr %227, align 8
  br label %475
475:
  br i1 %473, label %476, label %496
476:
  %477 = select i1 %37, i64 288, i64 280
  %478 = add i64 %477, %9
  %479 = inttoptr i64 %478 to ptr
  %480 = load i64, ptr %479, align 8
  %481 = icmp eq i64 %480, 0
  br i1 %481, label %500, label %482
482:
  %483 = add i64 %0, 88
  %484 = inttoptr i64 %483 to ptr
  %485 = load i64, ptr %484, align 8
  %486 = inttoptr i64 %485 to ptr
  %487 = tail call i64 %486(i64 %0, i64 %480)
  %488 = and i64 %487, -257
  %489 = icmp eq i64 %488, 2
  br i1 %489, label %494, label %490
490:
  %491 = load i64, ptr %3, align 8
  %492 = icmp eq i64 %491, 8
  br i1 %492, label %494, label %493
493:
  store i64 2, ptr %3, align 8
  br label %494
494:
  %495 = icmp eq i64 %487, 258
  br i1 %495, label %500, label %496
496:
  %497 = load i64, ptr %3, align 8
  %498 = icmp eq i64 %497, 0
  br i1 %498, label %499, label %500
499:
  store i64 1, ptr %449, align 8
  br label %500
500:
  br i1 %37, label %501, label %502
501:
  store i64 %12, ptr %225, align 8
  store i64 %15, ptr %227, align 8
  br label %533
502:
  store i64 %15, ptr %225, align 8
  store i64 %18, ptr %227, align 8
  %503 = load i64, ptr %3, align 8
  %504 = icmp eq i64 %503, 0
  br i1 %504, label %505, label %533
505:
  %506 = add i64 %0, 248
  %507 = inttoptr i64 %506 to ptr
  %508 = load i64, ptr %507, align 8
  %509 = icmp eq i64 %508, 0
  br i1 %509, label %510, label %514
510:
  %511 = load i64, ptr %47, align 8
  %512 = load i64, ptr %58, align 8
  %513 = icmp sgt i64 %511, %512
  br i1 %513, label %514, label %533
514:
  store i64 4, ptr %3, align 8
  br label %533
515:
  %516 = phi i64 [ %170, %136 ], [ 0, %96 ], [ %184, %171 ]
  %517 = icmp eq i64 %516, 0
  %518 = and i1 %37, %517
  br i1 %518, label %188, label %223
519:
  %520 = add i64 %0, 88
  %521 = inttoptr i64 %520 to ptr
  %522 = load i64, ptr %521, align 8
  %523 = inttoptr i64 %522 to ptr
  %524 = tail call i64 %523(i64 %0, i64 %253)
  %525 = and i64 %524, -257
  %526 = icmp eq i64 %525, 2
  br i1 %526, label %531, label %527
527:
  %528 = load i64, ptr %3, align 8
  %529 = icmp eq i64 %528, 8
  br i1 %529, label %531, label %530
530:
  store i64 2, ptr %3, align 8
  br label %531
531:
  %532 = icmp eq i64 %524, 258
  br i1 %532, label %257, label %436
533:
  ret i64 0
}
define noundef i64 @emit_cut(i64 %0) nounwind {
  %2 = add i64 %0, 40
  %3 = inttoptr i64 %2 to ptr
  %4 = load i64, ptr %3, align 8
  %5 = icmp eq i64 %4, 0
  br i1 %5, label %6, label %307
6:
  %7 = add i64 %0, 32
  %8 = inttoptr i64 %7 to ptr
  %9 = load i64, ptr %8, align 8
  %10 = add i64 %0, 192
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
  %22 = add i64 %0, 264
  %23 = inttoptr i64 %22 to ptr
  %24 = load i64, ptr %23, align 8
  %25 = add i64 %0, 232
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
  %37 = icmp ne i64 %12, 0
  %38 = select i1 %37, i64 %12, i64 %15
  %39 = load i64, ptr %8, align 8
  %40 = add i64 %39, 336
  %41 = inttoptr i64 %40 to ptr
  %42 = load i64, ptr %41, align 8
  %43 = add i64 %39, 328
  %44 = inttoptr i64 %43 to ptr
  %45 = load i64, ptr %44, align 8
  %46 = add i64 %0, 224
  %47 = inttoptr i64 %46 to ptr
  %48 = load i64, ptr %47, align 8
  %49 = add i64 %0, 200
  %50 = inttoptr i64 %49 to ptr
  %51 = load i64, ptr %50, align 8
  %52 = add nsw i64 %45, %42
  %53 = mul nsw i64 %48, %52
  %54 = add nsw i64 %53, %42
  %55 = shl nsw i64 %54, 3
  %56 = add nsw i64 %55, %51
  %57 = add i64 %0, 208
  %58 = inttoptr i64 %57 to ptr
  %59 = load i64, ptr %58, align 8
  %60 = icmp slt i64 %48, %59
  %61 = select i1 %60, i64 %56, i64 %15
  %62 = icmp sgt i64 %45, 6
  br i1 %62, label %63, label %96
63:
  %64 = phi i64 [ %72, %63 ], [ 4, %6 ]
  %65 = phi i64 [ %64, %63 ], [ 0, %6 ]
  %66 = shl nsw i64 %65, 3
  %67 = add nsw i64 %66, %15
  %68 = add nsw i64 %66, %61
  %69 = inttoptr i64 %67 to ptr
  %70 = load <4 x i64>, ptr %69, align 8
  %71 = inttoptr i64 %68 to ptr
  store <4 x i64> %70, ptr %71, align 8
  %72 = add nuw nsw i64 %64, 4
  %73 = icmp sgt i64 %72, %45
  br i1 %73, label %74, label %63
74:
  %75 = and i64 %45, 2
  %76 = icmp eq i64 %75, 0
  br i1 %76, label %85, label %77
77:
  %78 = shl nsw i64 %64, 3
  %79 = add nsw i64 %78, %15
  %80 = add nsw i64 %78, %61
  %81 = inttoptr i64 %79 to ptr
  %82 = load <2 x i64>, ptr %81, align 8
  %83 = inttoptr i64 %80 to ptr
  store <2 x i64> %82, ptr %83, align 8
  %84 = or disjoint i64 %64, 2
  br label %85
85:
  %86 = phi i64 [ %84, %77 ], [ %64, %74 ]
  %87 = and i64 %45, 1
  %88 = icmp eq i64 %87, 0
  br i1 %88, label %100, label %89
89:
  %90 = shl i64 %86, 3
  %91 = add i64 %90, %15
  %92 = inttoptr i64 %91 to ptr
  %93 = load i64, ptr %92, align 8
  %94 = add i64 %90, %61
  %95 = inttoptr i64 %94 to ptr
  store i64 %93, ptr %95, align 8
  br label %100
96:
  %97 = tail call i64 @llvm.smax.i64(i64 %45, i64 0)
  %98 = shl nuw nsw i64 %97, 1
  %99 = icmp slt i64 %45, 1
  br i1 %99, label %303, label %171
100:
  %101 = tail call i64 @llvm.usub.sat.i64(i64 %45, i64 12)
  %102 = icmp samesign ugt i64 %45, 12
  br i1 %102, label %103, label %136
103:
  %104 = phi i64 [ %134, %103 ], [ 0, %100 ]
  %105 = phi i64 [ %133, %103 ], [ 0, %100 ]
  %106 = shl nsw i64 %104, 3
  %107 = add nsw i64 %106, %15
  %108 = add nsw i64 %106, %38
  %109 = inttoptr i64 %107 to ptr
  %110 = load <4 x i64>, ptr %109, align 8
  %111 = add i64 %107, 32
  %112 = inttoptr i64 %111 to ptr
  %113 = load <4 x i64>, ptr %112, align 8
  %114 = add i64 %107, 64
  %115 = inttoptr i64 %114 to ptr
  %116 = load <4 x i64>, ptr %115, align 8
  %117 = inttoptr i64 %108 to ptr
  %118 = load <4 x i64>, ptr %117, align 8
  %119 = add i64 %108, 32
  %120 = inttoptr i64 %119 to ptr
  %121 = load <4 x i64>, ptr %120, align 8
  %122 = add i64 %108, 64
  %123 = inttoptr i64 %122 to ptr
  %124 = load <4 x i64>, ptr %123, align 8
  %125 = icmp ne <4 x i64> %110, %118
  %126 = icmp ne <4 x i64> %113, %121
  %127 = or <4 x i1> %125, %126
  %128 = icmp ne <4 x i64> %116, %124
  %129 = or <4 x i1> %127, %128
  %130 = bitcast <4 x i1> %129 to i4
  %131 = icmp ne i4 %130, 0
  %132 = zext i1 %131 to i64
  %133 = or i64 %105, %132
  %134 = add nuw nsw i64 %104, 12
  %135 = icmp samesign ult i64 %134, %101
  br i1 %135, label %103, label %136
136:
  %137 = phi i64 [ 0, %100 ], [ %133, %103 ]
  %138 = shl nsw i64 %101, 3
  %139 = add nsw i64 %138, %15
  %140 = inttoptr i64 %139 to ptr
  %141 = load <4 x i64>, ptr %140, align 8
  %142 = add nsw i64 %138, %38
  %143 = inttoptr i64 %142 to ptr
  %144 = load <4 x i64>, ptr %143, align 8
  %145 = icmp ne <4 x i64> %141, %144
  %146 = sub nsw i64 %45, %101
  %147 = add nsw i64 %146, -4
  %148 = shl i64 %147, 2
  %149 = and i64 %148, -8
  %150 = add i64 %149, %139
  %151 = inttoptr i64 %150 to ptr
  %152 = load <4 x i64>, ptr %151, align 8
  %153 = add i64 %149, %142
  %154 = inttoptr i64 %153 to ptr
  %155 = load <4 x i64>, ptr %154, align 8
  %156 = icmp ne <4 x i64> %152, %155
  %157 = or <4 x i1> %145, %156
  %158 = shl i64 %147, 3
  %159 = add i64 %158, %139
  %160 = inttoptr i64 %159 to ptr
  %161 = load <4 x i64>, ptr %160, align 8
  %162 = add i64 %158, %142
  %163 = inttoptr i64 %162 to ptr
  %164 = load <4 x i64>, ptr %163, align 8
  %165 = icmp ne <4 x i64> %161, %164
  %166 = or <4 x i1> %157, %165
  %167 = bitcast <4 x i1> %166 to i4
  %168 = icmp ne i4 %167, 0
  %169 = zext i1 %168 to i64
  %170 = or i64 %137, %169
  br label %303
171:
  %172 = phi i64 [ %184, %171 ], [ 0, %96 ]
  %173 = phi i64 [ %174, %171 ], [ 0, %96 ]
  %174 = add nuw nsw i64 %173, 1
  %175 = shl i64 %173, 2
  %176 = add i64 %175, %15
  %177 = inttoptr i64 %176 to ptr
  %178 = load i32, ptr %177, align 4
  %179 = add i64 %175, %38
  %180 = inttoptr i64 %179 to ptr
  %181 = load i32, ptr %180, align 4
  %182 = xor i32 %181, %178
  %183 = zext i32 %182 to i64
  %184 = or i64 %172, %183
  %185 = add i64 %175, %61
  %186 = inttoptr i64 %185 to ptr
  store i32 %178, ptr %186, align 4
  %187 = icmp eq i64 %174, %98
  br i1 %187, label %303, label %171
188:
  %189 = add i64 %9, 408
  %190 = inttoptr i64 %189 to ptr
  %191 = load i64, ptr %190, align 8
  %192 = icmp eq i64 %191, 0
  br i1 %192, label %223, label %193
193:
  %194 = add i64 %0, 256
  %195 = inttoptr i64 %194 to ptr
  %196 = load i64, ptr %195, align 8
  %197 = add i64 %0, 272
  %198 = inttoptr i64 %197 to ptr
  %199 = load i64, ptr %198, align 8
  %200 = or i64 %199, %196
  %201 = add i64 %0, 248
  %202 = inttoptr i64 %201 to ptr
  %203 = load i64, ptr %202, align 8
  %204 = or i64 %200, %203
  %205 = icmp eq i64 %204, 0
  br i1 %205, label %206, label %307
206:
  store i64 1, ptr %195, align 8
  %207 = add i64 %9, 288
  %208 = inttoptr i64 %207 to ptr
  %209 = load i64, ptr %208, align 8
  %210 = icmp eq i64 %209, 0
  br i1 %210, label %307, label %211
211:
  %212 = add i64 %0, 88
  %213 = inttoptr i64 %212 to ptr
  %214 = load i64, ptr %213, align 8
  %215 = inttoptr i64 %214 to ptr
  %216 = tail call i64 %215(i64 %0, i64 %209)
  %217 = and i64 %216, -257
  %218 = icmp eq i64 %217, 2
  br i1 %218, label %307, label %219
219:
  %220 = load i64, ptr %3, align 8
  %221 = icmp eq i64 %220, 8
  br i1 %221, label %307, label %222
222:
  store i64 2, ptr %3, align 8
  br label %307
223:
  %224 = add i64 %0, 56
  %225 = inttoptr i64 %224 to ptr
  store i64 %15, ptr %225, align 8
  %226 = add i64 %0, 64
  %227 = inttoptr i64 %226 to ptr
  store i64 %18, ptr %227, align 8
  %228 = add i64 %0, 240
  %229 = inttoptr i64 %228 to ptr
  %230 = load i64, ptr %229, align 8
  %231 = add nsw i64 %230, %21
  store i64 %231, ptr %229, align 8
  %232 = add i64 %0, 272
  %233 = inttoptr i64 %232 to ptr
  %234 = load i64, ptr %233, align 8
  %235 = icmp eq i64 %234, 0
  br i1 %235, label %236, label %288
236:
  %237 = add i64 %0, 248
  %238 = inttoptr i64 %237 to ptr
  %239 = load i64, ptr %238, align 8
  %240 = icmp eq i64 %239, 0
  br i1 %240, label %241, label %288
241:
  store i64 %15, ptr %225, align 8
  store i64 %18, ptr %227, align 8
  %242 = add i64 %9, 272
  %243 = inttoptr i64 %242 to ptr
  %244 = load i64, ptr %243, align 8
  %245 = icmp eq i64 %244, 0
  br i1 %245, label %260, label %246
246:
  %247 = add i64 %0, 88
  %248 = inttoptr i64 %247 to ptr
  %249 = load i64, ptr %248, align 8
  %250 = inttoptr i64 %249 to ptr
  %251 = tail call i64 %250(i64 %0, i64 %244)
  %252 = and i64 %251, -257
  %253 = icmp eq i64 %252, 2
  br i1 %253, label %258, label %254
254:
  %255 = load i64, ptr %3, align 8
  %256 = icmp eq i64 %255, 8
  br i1 %256, label %258, label %257
257:
  store i64 2, ptr %3, align 8
  br label %258
258:
  %259 = icmp ne i64 %251, 258
  br label %260
260:
  %261 = phi i1 [ %259, %258 ], [ false, %241 ]
  br i1 %37, label %262, label %263
262:
  store i64 %12, ptr %225, align 8
  store i64 %15, ptr %227, align 8
  br label %263
263:
  br i1 %261, label %284, label %264
264:
  %265 = select i1 %37, i64 288, i64 280
  %266 = add i64 %265, %9
  %267 = inttoptr i64 %266 to ptr
  %268 = load i64, ptr %267, align 8
  %269 = icmp eq i64 %268, 0
  br i1 %269, label %288, label %270
270:
  %271 = add i64 %0, 88
  %272 = inttoptr i64 %271 to ptr
  %273 = load i64, ptr %272, align 8
  %274 = inttoptr i64 %273 to ptr
  %275 = tail call i64 %274(i64 %0, i64 %268)
  %276 = and i64 %275, -257
  %277 = icmp eq i64 %276, 2
  br i1 %277, label %282, label %278
278:
  %279 = load i64, ptr %3, align 8
  %280 = icmp eq i64 %279, 8
  br i1 %280, label %282, label %281
281:
  store i64 2, ptr %3, align 8
  br label %282
282:
  %283 = icmp eq i64 %275, 258
  br i1 %283, label %288, label %284
284:
  %285 = load i64, ptr %3, align 8
  %286 = icmp eq i64 %285, 0
  br i1 %286, label %287, label %288
287:
  store i64 1, ptr %238, align 8
  br label %288
288:
  br i1 %37, label %289, label %290
289:
  store i64 %12, ptr %225, align 8
  store i64 %15, ptr %227, align 8
  br label %307
290:
  store i64 %15, ptr %225, align 8
  store i64 %18, ptr %227, align 8
  %291 = load i64, ptr %3, align 8
  %292 = icmp eq i64 %291, 0
  br i1 %292, label %293, label %307
293:
  %294 = add i64 %0, 248
  %295 = inttoptr i64 %294 to ptr
  %296 = load i64, ptr %295, align 8
  %297 = icmp eq i64 %296, 0
  br i1 %297, label %298, label %302
298:
  %299 = load i64, ptr %47, align 8
  %300 = load i64, ptr %58, align 8
  %301 = icmp sgt i64 %299, %300
  br i1 %301, label %302, label %307
302:
  store i64 4, ptr %3, align 8
  br label %307
303:
  %304 = phi i64 [ %170, %136 ], [ 0, %96 ], [ %184, %171 ]
  %305 = icmp eq i64 %304, 0
  %306 = and i1 %37, %305
  br i1 %306, label %188, label %223
307:
  ret i64 0
}
define internal fastcc void @generate_0(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3, i64 %4) nounwind {
  %6 = add i64 %1, 32
  %7 = inttoptr i64 %6 to ptr
  %8 = load i64, ptr %7, align 8
  %9 = icmp eq i64 %2, 0
  br i1 %9, label %10, label %15
10:
  %11 = add i64 %1, 192
  %12 = inttoptr i64 %11 to ptr
  store i64 0, ptr %12, align 8
  %13 = add i64 %1, 200
  %14 = inttoptr i64 %13 to ptr
  store i64 %3, ptr %14, align 8
  br label %83
15:
  %16 = add i64 %8, 336
  %17 = inttoptr i64 %16 to ptr
  %18 = load i64, ptr %17, align 8
  %19 = shl nsw i64 %18, 3
  %20 = add nsw i64 %19, %2
  %21 = add i64 %1, 192
  %22 = inttoptr i64 %21 to ptr
  store i64 %20, ptr %22, align 8
  %23 = add i64 %1, 200
  %24 = inttoptr i64 %23 to ptr
  store i64 %3, ptr %24, align 8
  %25 = add i64 %1, 208
  %26 = inttoptr i64 %25 to ptr
  store i64 %4, ptr %26, align 8
  %27 = load i64, ptr %22, align 8
  %28 = add i64 %1, 400
  %29 = inttoptr i64 %28 to ptr
  %30 = load i64, ptr %29, align 8
  %31 = add nsw i64 %30, 1
  store i64 %31, ptr %29, align 8
  %32 = icmp slt i64 %30, 256
  %33 = urem i64 %30, 61
  %34 = icmp eq i64 %33, 0
  %35 = or i1 %32, %34
  br i1 %35, label %36, label %536
36:
  %37 = load i64, ptr %7, align 8
  %38 = add i64 %37, 328
  %39 = inttoptr i64 %38 to ptr
  %40 = load i64, ptr %39, align 8
  %41 = add i64 %1, 392
  %42 = inttoptr i64 %41 to ptr
  %43 = load i64, ptr %42, align 8
  %44 = shl i64 %30, 3
  %45 = and i64 %44, 2040
  %46 = mul i64 %45, %40
  %47 = add nsw i64 %46, %43
  %48 = icmp slt i64 %40, 4
  br i1 %48, label %60, label %49
49:
  %50 = phi i64 [ %58, %49 ], [ 4, %36 ]
  %51 = phi i64 [ %50, %49 ], [ 0, %36 ]
  %52 = shl nsw i64 %51, 3
  %53 = add nsw i64 %52, %27
  %54 = add nsw i64 %52, %47
  %55 = inttoptr i64 %53 to ptr
  %56 = load <4 x i64>, ptr %55, align 8
  %57 = inttoptr i64 %54 to ptr
  store <4 x i64> %56, ptr %57, align 8
  %58 = add nuw nsw i64 %50, 4
  %59 = icmp sgt i64 %58, %40
  br i1 %59, label %60, label %49
60:
  %61 = phi i64 [ 0, %36 ], [ %50, %49 ]
  %62 = and i64 %40, 2
  %63 = icmp eq i64 %62, 0
  br i1 %63, label %72, label %64
64:
  %65 = shl nsw i64 %61, 3
  %66 = add nsw i64 %65, %27
  %67 = add nsw i64 %65, %47
  %68 = inttoptr i64 %66 to ptr
  %69 = load <2 x i64>, ptr %68, align 8
  %70 = inttoptr i64 %67 to ptr
  store <2 x i64> %69, ptr %70, align 8
  %71 = or disjoint i64 %61, 2
  br label %72
72:
  %73 = phi i64 [ %71, %64 ], [ %61, %60 ]
  %74 = and i64 %40, 1
  %75 = icmp eq i64 %74, 0
  br i1 %75, label %536, label %76
76:
  %77 = shl i64 %73, 3
  %78 = add i64 %77, %27
  %79 = inttoptr i64 %78 to ptr
  %80 = load i64, ptr %79, align 8
  %81 = add i64 %77, %47
  %82 = inttoptr i64 %81 to ptr
  store i64 %80, ptr %82, align 8
  br label %536
83:
  %84 = phi i64 [ 208, %10 ], [ 288, %536 ]
  %85 = phi i64 [ %4, %10 ], [ %544, %536 ]
  %86 = phi ptr [ %12, %10 ], [ %22, %536 ]
  %87 = add i64 %1, %84
  %88 = inttoptr i64 %87 to ptr
  store i64 %85, ptr %88, align 8
  %89 = add i64 %1, 40
  %90 = inttoptr i64 %89 to ptr
  store i64 0, ptr %90, align 8
  %91 = add i64 %1, 112
  %92 = inttoptr i64 %91 to ptr
  %93 = load i64, ptr %92, align 8
  %94 = add i64 %1, 48
  %95 = inttoptr i64 %94 to ptr
  store i64 %93, ptr %95, align 8
  %96 = tail call ptr @llvm.frameaddress.p0(i32 0)
  %97 = ptrtoint ptr %96 to i64
  %98 = load i64, ptr %7, align 8
  %99 = add i64 %98, 168
  %100 = inttoptr i64 %99 to ptr
  %101 = load i64, ptr %100, align 8
  %102 = sub nsw i64 %97, %101
  %103 = add i64 %1, 128
  %104 = inttoptr i64 %103 to ptr
  store i64 %102, ptr %104, align 8
  %105 = load i64, ptr %7, align 8
  %106 = load i64, ptr %86, align 8
  %107 = add i64 %1, 176
  %108 = inttoptr i64 %107 to ptr
  %109 = load i64, ptr %108, align 8
  %110 = icmp eq i64 %106, 0
  br i1 %110, label %111, label %123
111:
  %112 = add i64 %1, 184
  %113 = inttoptr i64 %112 to ptr
  %114 = load i64, ptr %113, align 8
  %115 = add i64 %1, 56
  %116 = inttoptr i64 %115 to ptr
  store i64 %109, ptr %116, align 8
  %117 = add i64 %1, 64
  %118 = inttoptr i64 %117 to ptr
  store i64 %114, ptr %118, align 8
  %119 = add i64 %105, 344
  %120 = inttoptr i64 %119 to ptr
  %121 = load i64, ptr %120, align 8
  %122 = icmp eq i64 %121, 0
  br i1 %122, label %151, label %132
123:
  %124 = add i64 %1, 56
  %125 = inttoptr i64 %124 to ptr
  store i64 %106, ptr %125, align 8
  %126 = add i64 %1, 64
  %127 = inttoptr i64 %126 to ptr
  store i64 %109, ptr %127, align 8
  %128 = add i64 %105, 344
  %129 = inttoptr i64 %128 to ptr
  %130 = load i64, ptr %129, align 8
  %131 = icmp eq i64 %130, 0
  br i1 %131, label %151, label %137
132:
  %133 = add i64 %105, 320
  %134 = inttoptr i64 %133 to ptr
  %135 = load i64, ptr %134, align 8
  %136 = shl i64 %135, 2
  br label %146
137:
  %138 = add i64 %105, 320
  %139 = inttoptr i64 %138 to ptr
  %140 = load i64, ptr %139, align 8
  %141 = shl i64 %140, 2
  %142 = add i64 %141, %106
  %143 = inttoptr i64 %142 to ptr
  %144 = load i32, ptr %143, align 4
  %145 = add i32 %144, 2
  br label %146
146:
  %147 = phi i64 [ %136, %132 ], [ %141, %137 ]
  %148 = phi i32 [ 3, %132 ], [ %145, %137 ]
  %149 = add i64 %147, %109
  %150 = inttoptr i64 %149 to ptr
  store i32 %148, ptr %150, align 4
  br label %151
151:
  %152 = add i64 %1, 72
  %153 = inttoptr i64 %152 to ptr
  store i64 1, ptr %153, align 8
  %154 = add i64 %1, 80
  %155 = inttoptr i64 %154 to ptr
  store i64 0, ptr %155, align 8
  %156 = add i64 %1, 224
  %157 = inttoptr i64 %156 to ptr
  store i64 0, ptr %157, align 8
  %158 = add i64 %1, 232
  %159 = inttoptr i64 %158 to ptr
  store i64 0, ptr %159, align 8
  %160 = add i64 %1, 240
  %161 = inttoptr i64 %160 to ptr
  store i64 0, ptr %161, align 8
  %162 = add i64 %1, 248
  %163 = inttoptr i64 %162 to ptr
  store i64 0, ptr %163, align 8
  %164 = add i64 %1, 256
  %165 = inttoptr i64 %164 to ptr
  store i64 0, ptr %165, align 8
  %166 = add i64 %1, 264
  %167 = inttoptr i64 %166 to ptr
  %168 = load i64, ptr %167, align 8
  %169 = add i64 %105, 400
  %170 = inttoptr i64 %169 to ptr
  %171 = load i64, ptr %170, align 8
  %172 = add nuw i64 %171, 3
  %173 = lshr i64 %172, 2
  %174 = icmp slt i64 %171, 1
  %175 = icmp eq i64 %173, 0
  %176 = select i1 %174, i1 true, i1 %175
  br i1 %176, label %545, label %177
177:
  %178 = phi i64 [ %180, %177 ], [ %173, %151 ]
  %179 = phi i64 [ %181, %177 ], [ 0, %151 ]
  %180 = add nsw i64 %178, -1
  %181 = add nuw i64 %179, 4
  %182 = shl nsw i64 %179, 3
  %183 = add nsw i64 %182, %168
  %184 = inttoptr i64 %183 to ptr
  store <4 x i64> zeroinitializer, ptr %184, align 8
  %185 = icmp samesign ugt i64 %178, 1
  br i1 %185, label %177, label %545
186:
  store i64 0, ptr %90, align 8
  %187 = load i64, ptr %92, align 8
  store i64 %187, ptr %95, align 8
  %188 = load i64, ptr %7, align 8
  %189 = add i64 %188, 168
  %190 = inttoptr i64 %189 to ptr
  %191 = load i64, ptr %190, align 8
  %192 = sub nsw i64 %97, %191
  store i64 %192, ptr %104, align 8
  %193 = load i64, ptr %7, align 8
  %194 = load i64, ptr %86, align 8
  %195 = load i64, ptr %108, align 8
  %196 = icmp eq i64 %194, 0
  br i1 %196, label %197, label %209
197:
  %198 = add i64 %1, 184
  %199 = inttoptr i64 %198 to ptr
  %200 = load i64, ptr %199, align 8
  %201 = add i64 %1, 56
  %202 = inttoptr i64 %201 to ptr
  store i64 %195, ptr %202, align 8
  %203 = add i64 %1, 64
  %204 = inttoptr i64 %203 to ptr
  store i64 %200, ptr %204, align 8
  %205 = add i64 %193, 344
  %206 = inttoptr i64 %205 to ptr
  %207 = load i64, ptr %206, align 8
  %208 = icmp eq i64 %207, 0
  br i1 %208, label %237, label %218
209:
  %210 = add i64 %1, 56
  %211 = inttoptr i64 %210 to ptr
  store i64 %194, ptr %211, align 8
  %212 = add i64 %1, 64
  %213 = inttoptr i64 %212 to ptr
  store i64 %195, ptr %213, align 8
  %214 = add i64 %193, 344
  %215 = inttoptr i64 %214 to ptr
  %216 = load i64, ptr %215, align 8
  %217 = icmp eq i64 %216, 0
  br i1 %217, label %237, label %223
218:
  %219 = add i64 %193, 320
  %220 = inttoptr i64 %219 to ptr
  %221 = load i64, ptr %220, align 8
  %222 = shl i64 %221, 2
  br label %232
223:
  %224 = add i64 %193, 320
  %225 = inttoptr i64 %224 to ptr
  %226 = load i64, ptr %225, align 8
  %227 = shl i64 %226, 2
  %228 = add i64 %227, %194
  %229 = inttoptr i64 %228 to ptr
  %230 = load i32, ptr %229, align 4
  %231 = add i32 %230, 2
  br label %232
232:
  %233 = phi i64 [ %222, %218 ], [ %227, %223 ]
  %234 = phi i32 [ 3, %218 ], [ %231, %223 ]
  %235 = add i64 %233, %195
  %236 = inttoptr i64 %235 to ptr
  store i32 %234, ptr %236, align 4
  br label %237
237:
  store i64 1, ptr %153, align 8
  store i64 0, ptr %155, align 8
  store i64 0, ptr %157, align 8
  store i64 0, ptr %159, align 8
  store i64 0, ptr %161, align 8
  store i64 0, ptr %163, align 8
  store i64 0, ptr %165, align 8
  %238 = load i64, ptr %167, align 8
  %239 = add i64 %193, 400
  %240 = inttoptr i64 %239 to ptr
  %241 = load i64, ptr %240, align 8
  %242 = add nuw i64 %241, 3
  %243 = lshr i64 %242, 2
  %244 = icmp slt i64 %241, 1
  %245 = icmp eq i64 %243, 0
  %246 = select i1 %244, i1 true, i1 %245
  br i1 %246, label %560, label %247
247:
  %248 = phi i64 [ %250, %247 ], [ %243, %237 ]
  %249 = phi i64 [ %251, %247 ], [ 0, %237 ]
  %250 = add nsw i64 %248, -1
  %251 = add nuw i64 %249, 4
  %252 = shl nsw i64 %249, 3
  %253 = add nsw i64 %252, %238
  %254 = inttoptr i64 %253 to ptr
  store <4 x i64> zeroinitializer, ptr %254, align 8
  %255 = icmp samesign ugt i64 %248, 1
  br i1 %255, label %247, label %560
256:
  %257 = add i64 %1, 280
  %258 = inttoptr i64 %257 to ptr
  %259 = load i64, ptr %258, align 8
  %260 = icmp eq i64 %259, 0
  br i1 %260, label %453, label %261
261:
  store i64 0, ptr %258, align 8
  %262 = add i64 %8, 336
  %263 = inttoptr i64 %262 to ptr
  %264 = load i64, ptr %263, align 8
  %265 = icmp eq i64 %264, 0
  br i1 %265, label %453, label %266
266:
  %267 = load i64, ptr %90, align 8
  %268 = icmp eq i64 %267, 0
  br i1 %268, label %269, label %453
269:
  %270 = load i64, ptr %157, align 8
  %271 = tail call i64 @llvm.smin.i64(i64 %4, i64 %270)
  %272 = load i64, ptr %7, align 8
  %273 = add i64 %272, 336
  %274 = inttoptr i64 %273 to ptr
  %275 = load i64, ptr %274, align 8
  %276 = add i64 %272, 328
  %277 = inttoptr i64 %276 to ptr
  %278 = load i64, ptr %277, align 8
  %279 = add i64 %278, %275
  %280 = shl i64 %279, 3
  %281 = load i64, ptr %95, align 8
  %282 = add nuw i64 %271, 31
  %283 = lshr i64 %282, 5
  %284 = icmp slt i64 %271, 1
  %285 = icmp eq i64 %283, 0
  %286 = select i1 %284, i1 true, i1 %285
  br i1 %286, label %453, label %287
287:
  %288 = shl nsw i64 %275, 3
  %289 = add i64 %288, %3
  %290 = add i64 %272, 368
  %291 = inttoptr i64 %290 to ptr
  %292 = add i64 %272, 312
  %293 = inttoptr i64 %292 to ptr
  %294 = add i64 %272, 360
  %295 = inttoptr i64 %294 to ptr
  %296 = add i64 %272, 352
  %297 = inttoptr i64 %296 to ptr
  %298 = add i64 %272, 320
  %299 = inttoptr i64 %298 to ptr
  %300 = add i64 %1, 184
  %301 = inttoptr i64 %300 to ptr
  %302 = add i64 %1, 56
  %303 = inttoptr i64 %302 to ptr
  %304 = add i64 %1, 64
  %305 = inttoptr i64 %304 to ptr
  br label %418
306:
  %307 = load i64, ptr %293, align 8
  %308 = load i64, ptr %295, align 8
  %309 = or i64 %308, %307
  %310 = load i64, ptr %297, align 8
  %311 = inttoptr i64 %310 to ptr
  %312 = tail call i64 %311(i64 %1, i64 %426, i64 %280, i64 %424, i64 %309)
  %313 = load i64, ptr %299, align 8
  %314 = shl i64 %313, 2
  %315 = add i64 %314, 8
  br label %316
316:
  %317 = phi i64 [ %315, %306 ], [ %280, %418 ]
  %318 = phi i64 [ %312, %306 ], [ %426, %418 ]
  %319 = icmp slt i64 %423, 1
  br i1 %319, label %416, label %429
320:
  %321 = add i64 %439, 312
  %322 = inttoptr i64 %321 to ptr
  %323 = load i64, ptr %322, align 8
  %324 = icmp eq i64 %323, 0
  %325 = add i64 %439, 432
  %326 = inttoptr i64 %325 to ptr
  br i1 %324, label %327, label %365
327:
  %328 = load i64, ptr %326, align 8
  %329 = ashr i64 %328, 1
  %330 = icmp slt i64 %329, 4
  br i1 %330, label %342, label %331
331:
  %332 = phi i64 [ %340, %331 ], [ 4, %327 ]
  %333 = phi i64 [ %332, %331 ], [ 0, %327 ]
  %334 = shl nsw i64 %333, 3
  %335 = add nsw i64 %334, %435
  %336 = add nsw i64 %334, %438
  %337 = inttoptr i64 %335 to ptr
  %338 = load <4 x i64>, ptr %337, align 8
  %339 = inttoptr i64 %336 to ptr
  store <4 x i64> %338, ptr %339, align 8
  %340 = add nuw nsw i64 %332, 4
  %341 = icmp sgt i64 %340, %329
  br i1 %341, label %342, label %331
342:
  %343 = phi i64 [ 0, %327 ], [ %332, %331 ]
  %344 = and i64 %328, 4
  %345 = icmp eq i64 %344, 0
  br i1 %345, label %354, label %346
346:
  %347 = shl nsw i64 %343, 3
  %348 = add nsw i64 %347, %435
  %349 = add nsw i64 %347, %438
  %350 = inttoptr i64 %348 to ptr
  %351 = load <2 x i64>, ptr %350, align 8
  %352 = inttoptr i64 %349 to ptr
  store <2 x i64> %351, ptr %352, align 8
  %353 = or disjoint i64 %343, 2
  br label %354
354:
  %355 = phi i64 [ %353, %346 ], [ %343, %342 ]
  %356 = and i64 %328, 2
  %357 = icmp eq i64 %356, 0
  br i1 %357, label %365, label %358
358:
  %359 = shl i64 %355, 3
  %360 = add i64 %359, %435
  %361 = inttoptr i64 %360 to ptr
  %362 = load i64, ptr %361, align 8
  %363 = add i64 %359, %438
  %364 = inttoptr i64 %363 to ptr
  store i64 %362, ptr %364, align 8
  br label %365
365:
  %366 = phi i64 [ %329, %354 ], [ %329, %358 ], [ 0, %320 ]
  %367 = shl nsw i64 %366, 1
  %368 = load i64, ptr %326, align 8
  %369 = sub i64 %368, %367
  %370 = icmp slt i64 %369, 1
  br i1 %370, label %451, label %389
371:
  %372 = load i64, ptr %301, align 8
  store i64 %435, ptr %303, align 8
  store i64 %372, ptr %305, align 8
  %373 = load i64, ptr %95, align 8
  %374 = add i64 %439, 312
  %375 = inttoptr i64 %374 to ptr
  %376 = load i64, ptr %375, align 8
  %377 = load i64, ptr %551, align 8
  %378 = inttoptr i64 %377 to ptr
  %379 = tail call i64 %378(i64 %1, i64 %376)
  %380 = load i64, ptr %90, align 8
  %381 = icmp eq i64 %380, 0
  br i1 %381, label %382, label %388
382:
  %383 = load i64, ptr %95, align 8
  %384 = sub nsw i64 %383, %373
  %385 = freeze i64 %384
  %386 = ashr i64 %385, 2
  %387 = icmp slt i64 %386, 1
  br i1 %387, label %388, label %406
388:
  store i64 %373, ptr %95, align 8
  br label %451
389:
  %390 = phi i64 [ %393, %389 ], [ %367, %365 ]
  %391 = phi i64 [ %392, %389 ], [ %369, %365 ]
  %392 = add nsw i64 %391, -1
  %393 = add i64 %390, 1
  %394 = shl i64 %390, 3
  %395 = add i64 %394, %449
  %396 = inttoptr i64 %395 to ptr
  %397 = load i64, ptr %396, align 8
  %398 = shl i64 %397, 2
  %399 = add i64 %398, %435
  %400 = inttoptr i64 %399 to ptr
  %401 = load i32, ptr %400, align 4
  %402 = shl i64 %390, 2
  %403 = add i64 %402, %438
  %404 = inttoptr i64 %403 to ptr
  store i32 %401, ptr %404, align 4
  %405 = icmp samesign ugt i64 %391, 1
  br i1 %405, label %389, label %451
406:
  %407 = phi i64 [ %408, %406 ], [ 0, %382 ]
  %408 = add nuw nsw i64 %407, 1
  %409 = shl i64 %407, 2
  %410 = add i64 %409, %373
  %411 = inttoptr i64 %410 to ptr
  %412 = load i32, ptr %411, align 4
  %413 = add i64 %409, %438
  %414 = inttoptr i64 %413 to ptr
  store i32 %412, ptr %414, align 4
  %415 = icmp eq i64 %408, %386
  br i1 %415, label %388, label %406
416:
  store i64 %281, ptr %95, align 8
  %417 = icmp sgt i64 %419, 1
  br i1 %417, label %418, label %453
418:
  %419 = phi i64 [ %283, %287 ], [ %421, %416 ]
  %420 = phi i64 [ 0, %287 ], [ %422, %416 ]
  %421 = add nsw i64 %419, -1
  %422 = add nuw i64 %420, 32
  %423 = sub nsw i64 %271, %420
  %424 = tail call i64 @llvm.smin.i64(i64 %423, i64 32)
  %425 = mul nsw i64 %420, %280
  %426 = add i64 %289, %425
  %427 = load i64, ptr %291, align 8
  %428 = icmp eq i64 %427, 0
  br i1 %428, label %316, label %306
429:
  %430 = phi i64 [ %432, %451 ], [ %424, %316 ]
  %431 = phi i64 [ %433, %451 ], [ 0, %316 ]
  %432 = add nsw i64 %430, -1
  %433 = add nuw nsw i64 %431, 1
  %434 = mul nsw i64 %431, %317
  %435 = add nsw i64 %434, %318
  %436 = add nuw nsw i64 %431, %420
  %437 = mul nsw i64 %436, %280
  %438 = add nsw i64 %437, %3
  %439 = load i64, ptr %7, align 8
  %440 = add i64 %439, 336
  %441 = inttoptr i64 %440 to ptr
  %442 = load i64, ptr %441, align 8
  %443 = shl i64 %442, 3
  %444 = add i64 %438, -8
  %445 = add i64 %444, %443
  %446 = inttoptr i64 %445 to ptr
  store i64 0, ptr %446, align 8
  %447 = add i64 %439, 424
  %448 = inttoptr i64 %447 to ptr
  %449 = load i64, ptr %448, align 8
  %450 = icmp eq i64 %449, 0
  br i1 %450, label %371, label %320
451:
  %452 = icmp samesign ugt i64 %430, 1
  br i1 %452, label %429, label %416
453:
  %454 = load i64, ptr %90, align 8
  %455 = icmp ne i64 %454, 0
  %456 = and i64 %454, 4
  %457 = icmp eq i64 %456, 0
  %458 = and i1 %455, %457
  br i1 %458, label %461, label %459
459:
  %460 = phi i8 [ %583, %574 ], [ 1, %453 ], [ 0, %461 ]
  store i8 %460, ptr %0, align 1
  ret void
461:
  %462 = add i64 %8, 64
  %463 = inttoptr i64 %462 to ptr
  %464 = load i64, ptr %463, align 8
  %465 = icmp eq i64 %464, 0
  br i1 %465, label %466, label %459
466:
  store i64 0, ptr %90, align 8
  %467 = load i64, ptr %92, align 8
  store i64 %467, ptr %95, align 8
  %468 = load i64, ptr %7, align 8
  %469 = add i64 %468, 168
  %470 = inttoptr i64 %469 to ptr
  %471 = load i64, ptr %470, align 8
  %472 = sub nsw i64 %97, %471
  store i64 %472, ptr %104, align 8
  %473 = load i64, ptr %7, align 8
  %474 = load i64, ptr %86, align 8
  %475 = load i64, ptr %108, align 8
  %476 = icmp eq i64 %474, 0
  br i1 %476, label %477, label %489
477:
  %478 = add i64 %1, 184
  %479 = inttoptr i64 %478 to ptr
  %480 = load i64, ptr %479, align 8
  %481 = add i64 %1, 56
  %482 = inttoptr i64 %481 to ptr
  store i64 %475, ptr %482, align 8
  %483 = add i64 %1, 64
  %484 = inttoptr i64 %483 to ptr
  store i64 %480, ptr %484, align 8
  %485 = add i64 %473, 344
  %486 = inttoptr i64 %485 to ptr
  %487 = load i64, ptr %486, align 8
  %488 = icmp eq i64 %487, 0
  br i1 %488, label %517, label %498
489:
  %490 = add i64 %1, 56
  %491 = inttoptr i64 %490 to ptr
  store i64 %474, ptr %491, align 8
  %492 = add i64 %1, 64
  %493 = inttoptr i64 %492 to ptr
  store i64 %475, ptr %493, align 8
  %494 = add i64 %473, 344
  %495 = inttoptr i64 %494 to ptr
  %496 = load i64, ptr %495, align 8
  %497 = icmp eq i64 %496, 0
  br i1 %497, label %517, label %503
498:
  %499 = add i64 %473, 320
  %500 = inttoptr i64 %499 to ptr
  %501 = load i64, ptr %500, align 8
  %502 = shl i64 %501, 2
  br label %512
503:
  %504 = add i64 %473, 320
  %505 = inttoptr i64 %504 to ptr
  %506 = load i64, ptr %505, align 8
  %507 = shl i64 %506, 2
  %508 = add i64 %507, %474
  %509 = inttoptr i64 %508 to ptr
  %510 = load i32, ptr %509, align 4
  %511 = add i32 %510, 2
  br label %512
512:
  %513 = phi i64 [ %502, %498 ], [ %507, %503 ]
  %514 = phi i32 [ 3, %498 ], [ %511, %503 ]
  %515 = add i64 %513, %475
  %516 = inttoptr i64 %515 to ptr
  store i32 %514, ptr %516, align 4
  br label %517
517:
  store i64 1, ptr %153, align 8
  store i64 0, ptr %155, align 8
  store i64 0, ptr %157, align 8
  store i64 0, ptr %159, align 8
  store i64 0, ptr %161, align 8
  store i64 0, ptr %163, align 8
  store i64 0, ptr %165, align 8
  %518 = load i64, ptr %167, align 8
  %519 = add i64 %473, 400
  %520 = inttoptr i64 %519 to ptr
  %521 = load i64, ptr %520, align 8
  %522 = add nuw i64 %521, 3
  %523 = lshr i64 %522, 2
  %524 = icmp slt i64 %521, 1
  %525 = icmp eq i64 %523, 0
  %526 = select i1 %524, i1 true, i1 %525
  br i1 %526, label %574, label %527
527:
  %528 = phi i64 [ %531, %527 ], [ 0, %517 ]
  %529 = phi i64 [ %530, %527 ], [ %523, %517 ]
  %530 = add nsw i64 %529, -1
  %531 = add nuw i64 %528, 4
  %532 = shl nsw i64 %528, 3
  %533 = add nsw i64 %532, %518
  %534 = inttoptr i64 %533 to ptr
  store <4 x i64> zeroinitializer, ptr %534, align 8
  %535 = icmp samesign ugt i64 %529, 1
  br i1 %535, label %527, label %574
536:
  %537 = add i64 %8, 448
  %538 = inttoptr i64 %537 to ptr
  %539 = load i64, ptr %538, align 8
  %540 = add i64 %1, 280
  %541 = inttoptr i64 %540 to ptr
  store i64 %539, ptr %541, align 8
  %542 = add i64 %8, 440
  %543 = inttoptr i64 %542 to ptr
  %544 = load i64, ptr %543, align 8
  br label %83
545:
  %546 = select i1 %9, i64 256, i64 264
  %547 = add i64 %8, %546
  %548 = inttoptr i64 %547 to ptr
  %549 = load i64, ptr %548, align 8
  %550 = add i64 %1, 88
  %551 = inttoptr i64 %550 to ptr
  %552 = load i64, ptr %551, align 8
  %553 = inttoptr i64 %552 to ptr
  %554 = tail call i64 %553(i64 %1, i64 %549)
  %555 = add i64 %1, 288
  %556 = inttoptr i64 %555 to ptr
  store i64 0, ptr %556, align 8
  %557 = load i64, ptr %90, align 8
  %558 = and i64 %557, 8
  %559 = icmp eq i64 %558, 0
  br i1 %559, label %256, label %186
560:
  %561 = add i64 %1, 384
  %562 = inttoptr i64 %561 to ptr
  %563 = load i64, ptr %562, align 8
  %564 = load i64, ptr %7, align 8
  %565 = add i64 %564, 224
  %566 = inttoptr i64 %565 to ptr
  %567 = load i64, ptr %566, align 8
  store i64 %567, ptr %562, align 8
  %568 = add i64 %8, 264
  %569 = inttoptr i64 %568 to ptr
  %570 = load i64, ptr %569, align 8
  %571 = load i64, ptr %551, align 8
  %572 = inttoptr i64 %571 to ptr
  %573 = tail call i64 %572(i64 %1, i64 %570)
  store i64 %563, ptr %562, align 8
  br label %256
574:
  store i64 2, ptr %90, align 8
  %575 = add i64 %8, 248
  %576 = inttoptr i64 %575 to ptr
  %577 = load i64, ptr %576, align 8
  %578 = inttoptr i64 %577 to ptr
  %579 = tail call i64 %578(i64 %1)
  %580 = load i64, ptr %90, align 8
  %581 = and i64 %580, 3
  %582 = icmp eq i64 %581, 0
  %583 = zext i1 %582 to i8
  br label %459
}
define i64 @list_steps(i64 %0, i64 %1, i64 %2, i64 %3) nounwind {
  %5 = alloca i8, align 1
  store i8 0, ptr %5, align 1
  call fastcc void @generate_0(ptr %5, i64 %0, i64 %1, i64 %2, i64 %3)
  %6 = load i8, ptr %5, align 1
  %7 = icmp eq i8 %6, 0
  br i1 %7, label %12, label %8
8:
  %9 = add i64 %0, 224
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
  br i1 %27, label %28, label %150
28:
  %29 = add i64 %14, 88
  %30 = inttoptr i64 %29 to ptr
  %31 = load i64, ptr %30, align 8
  %32 = icmp sgt i64 %31, 15
  br i1 %32, label %33, label %150
33:
  %34 = add i64 %14, 320
  %35 = inttoptr i64 %34 to ptr
  %36 = load i64, ptr %35, align 8
  %37 = icmp slt i64 %36, 1
  br i1 %37, label %150, label %38
38:
  %39 = phi i64 [ %40, %38 ], [ 0, %33 ]
  %40 = add nuw nsw i64 %39, 1
  %41 = shl i64 %39, 2
  %42 = add i64 %41, %24
  %43 = inttoptr i64 %42 to ptr
  %44 = load i32, ptr %43, align 4
  %45 = zext i32 %44 to i64
  %46 = and i64 %45, 3
  %47 = icmp eq i64 %46, 0
  %48 = shl nuw nsw i64 %45, 1
  %49 = select i1 %47, i64 %48, i64 0
  %50 = add nsw i64 %49, %14
  %51 = inttoptr i64 %50 to ptr
  tail call void @llvm.prefetch.p0(ptr %51, i32 0, i32 3, i32 1)
  %52 = add nsw i64 %50, 56
  %53 = inttoptr i64 %52 to ptr
  tail call void @llvm.prefetch.p0(ptr %53, i32 0, i32 3, i32 1)
  %54 = icmp eq i64 %36, %40
  br i1 %54, label %150, label %38
55:
  store i8 0, ptr %7, align 1
  call fastcc void @generate_0(ptr %7, i64 %10, i64 %0, i64 %1, i64 %2)
  %56 = load i8, ptr %7, align 1
  %57 = icmp eq i8 %56, 0
  br i1 %57, label %58, label %66
58:
  %59 = add i64 %4, 24
  %60 = inttoptr i64 %59 to ptr
  store i64 1, ptr %60, align 8
  %61 = load i64, ptr %152, align 8
  %62 = or i64 %61, 4
  store i64 %62, ptr %152, align 8
  %63 = lshr i64 %61, 2
  %64 = and i64 %63, 1
  %65 = xor i64 %64, 1
  br label %71
66:
  %67 = add i64 %10, 224
  %68 = inttoptr i64 %67 to ptr
  %69 = load i64, ptr %68, align 8
  %70 = icmp sgt i64 %69, %2
  br i1 %70, label %161, label %77
71:
  %72 = phi i64 [ 8, %58 ], [ 24, %145 ]
  %73 = phi i64 [ %65, %58 ], [ 1, %145 ]
  %74 = phi i64 [ 0, %58 ], [ %69, %145 ]
  %75 = add i64 %72, %4
  %76 = inttoptr i64 %75 to ptr
  store i64 %73, ptr %76, align 8
  br label %161
77:
  %78 = add i64 %10, 232
  %79 = inttoptr i64 %78 to ptr
  %80 = load i64, ptr %79, align 8
  %81 = add i64 %10, 240
  %82 = inttoptr i64 %81 to ptr
  %83 = load i64, ptr %82, align 8
  %84 = add i64 %69, %83
  %85 = sub i64 %80, %84
  store i64 %85, ptr %11, align 8
  %86 = inttoptr i64 %4 to ptr
  %87 = load i64, ptr %86, align 8
  %88 = load i64, ptr %82, align 8
  %89 = add nsw i64 %88, %87
  store i64 %89, ptr %86, align 8
  %90 = add i64 %10, 264
  %91 = inttoptr i64 %90 to ptr
  %92 = load i64, ptr %91, align 8
  %93 = load i64, ptr %13, align 8
  %94 = add i64 %93, 400
  %95 = inttoptr i64 %94 to ptr
  %96 = load i64, ptr %95, align 8
  %97 = icmp sgt i64 %96, 16
  %98 = and i64 %96, 9223372036854775804
  %99 = select i1 %97, i64 %98, i64 0
  %100 = icmp eq i64 %99, 0
  br i1 %100, label %103, label %101
101:
  %102 = lshr exact i64 %99, 2
  br label %106
103:
  %104 = sub i64 %96, %99
  %105 = icmp slt i64 %104, 1
  br i1 %105, label %156, label %120
106:
  %107 = phi i64 [ %109, %106 ], [ %102, %101 ]
  %108 = phi i64 [ %110, %106 ], [ 0, %101 ]
  %109 = add nsw i64 %107, -1
  %110 = add nuw nsw i64 %108, 4
  %111 = shl nsw i64 %108, 3
  %112 = add nsw i64 %111, %92
  %113 = add nsw i64 %111, %3
  %114 = inttoptr i64 %112 to ptr
  %115 = load <4 x i64>, ptr %114, align 8
  %116 = inttoptr i64 %113 to ptr
  %117 = load <4 x i64>, ptr %116, align 8
  %118 = add <4 x i64> %117, %115
  store <4 x i64> %118, ptr %116, align 8
  %119 = icmp samesign ugt i64 %107, 1
  br i1 %119, label %106, label %103
120:
  %121 = phi i64 [ %123, %120 ], [ %104, %103 ]
  %122 = phi i64 [ %124, %120 ], [ %99, %103 ]
  %123 = add nsw i64 %121, -1
  %124 = add nuw i64 %122, 1
  %125 = shl i64 %122, 3
  %126 = add i64 %125, %3
  %127 = inttoptr i64 %126 to ptr
  %128 = load i64, ptr %127, align 8
  %129 = add i64 %125, %92
  %130 = inttoptr i64 %129 to ptr
  %131 = load i64, ptr %130, align 8
  %132 = add nsw i64 %131, %128
  store i64 %132, ptr %127, align 8
  %133 = icmp samesign ugt i64 %121, 1
  br i1 %133, label %120, label %156
134:
  %135 = load i64, ptr %152, align 8
  %136 = or i64 %135, 2
  store i64 %136, ptr %152, align 8
  %137 = and i64 %135, 2
  %138 = icmp eq i64 %137, 0
  br i1 %138, label %139, label %142
139:
  %140 = add i64 %4, 16
  %141 = inttoptr i64 %140 to ptr
  store i64 1, ptr %141, align 8
  br label %142
142:
  %143 = load i64, ptr %79, align 8
  %144 = icmp eq i64 %143, 0
  br i1 %144, label %145, label %161
145:
  %146 = load i64, ptr %152, align 8
  %147 = or i64 %146, 8
  store i64 %147, ptr %152, align 8
  %148 = and i64 %146, 8
  %149 = icmp eq i64 %148, 0
  br i1 %149, label %161, label %71
150:
  %151 = add i64 %10, 296
  %152 = inttoptr i64 %151 to ptr
  %153 = load i64, ptr %152, align 8
  %154 = and i64 %153, 4
  %155 = icmp eq i64 %154, 0
  br i1 %155, label %55, label %58
156:
  %157 = add i64 %10, 248
  %158 = inttoptr i64 %157 to ptr
  %159 = load i64, ptr %158, align 8
  %160 = icmp eq i64 %159, 0
  br i1 %160, label %142, label %134
161:
  %162 = phi i64 [ %69, %142 ], [ %69, %66 ], [ %69, %145 ], [ %74, %71 ]
  ret i64 %162
}
define i64 @screen(i64 %0, i64 %1, i64 %2, i64 %3) nounwind {
  %5 = add i64 %3, 8
  %6 = inttoptr i64 %5 to ptr
  %7 = load i64, ptr %6, align 8
  %8 = add i64 %7, 296
  %9 = inttoptr i64 %8 to ptr
  %10 = load i64, ptr %9, align 8
  %11 = and i64 %10, 1
  %12 = icmp eq i64 %11, 0
  br i1 %12, label %13, label %71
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
  br i1 %51, label %71, label %52
52:
  %53 = load i64, ptr %9, align 8
  %54 = or i64 %53, 1
  store i64 %54, ptr %9, align 8
  %55 = and i64 %53, 1
  %56 = xor i64 %55, 1
  br label %71
57:
  %58 = add i64 %7, 88
  %59 = inttoptr i64 %58 to ptr
  %60 = load i64, ptr %59, align 8
  %61 = inttoptr i64 %60 to ptr
  %62 = tail call i64 %61(i64 %7, i64 %47)
  %63 = and i64 %62, -257
  %64 = icmp eq i64 %63, 2
  br i1 %64, label %69, label %65
65:
  %66 = load i64, ptr %18, align 8
  %67 = icmp eq i64 %66, 8
  br i1 %67, label %69, label %68
68:
  store i64 2, ptr %18, align 8
  br label %69
69:
  %70 = icmp eq i64 %62, 258
  br i1 %70, label %49, label %52
71:
  %72 = phi i64 [ %56, %52 ], [ 0, %4 ], [ 0, %49 ]
  ret i64 %72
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
  br i1 %25, label %172, label %26
26:
  %27 = shl nsw i64 %24, 3
  %28 = load i64, ptr %9, align 8
  %29 = add i64 %27, %1
  %30 = add i64 %21, 368
  %31 = inttoptr i64 %30 to ptr
  %32 = add i64 %0, 184
  %33 = inttoptr i64 %32 to ptr
  %34 = add i64 %0, 56
  %35 = inttoptr i64 %34 to ptr
  %36 = add i64 %0, 64
  %37 = inttoptr i64 %36 to ptr
  %38 = add i64 %0, 88
  %39 = inttoptr i64 %38 to ptr
  %40 = load i64, ptr %31, align 8
  %41 = icmp eq i64 %40, 0
  br i1 %41, label %159, label %42
42:
  %43 = add i64 %21, 352
  %44 = inttoptr i64 %43 to ptr
  %45 = add i64 %21, 360
  %46 = inttoptr i64 %45 to ptr
  %47 = add i64 %21, 312
  %48 = inttoptr i64 %47 to ptr
  %49 = add i64 %21, 328
  %50 = inttoptr i64 %49 to ptr
  %51 = load i64, ptr %50, align 8
  %52 = add i64 %51, %24
  %53 = shl i64 %52, 3
  %54 = load i64, ptr %48, align 8
  %55 = load i64, ptr %46, align 8
  %56 = or i64 %55, %54
  %57 = load i64, ptr %44, align 8
  %58 = inttoptr i64 %57 to ptr
  %59 = tail call i64 %58(i64 %0, i64 %29, i64 %53, i64 1, i64 %56)
  %60 = load i64, ptr %13, align 8
  %61 = add i64 %60, 336
  %62 = inttoptr i64 %61 to ptr
  br label %159
63:
  %64 = add i64 %161, 312
  %65 = inttoptr i64 %64 to ptr
  %66 = load i64, ptr %65, align 8
  %67 = icmp eq i64 %66, 0
  %68 = add i64 %161, 432
  %69 = inttoptr i64 %68 to ptr
  br i1 %67, label %70, label %108
70:
  %71 = load i64, ptr %69, align 8
  %72 = ashr i64 %71, 1
  %73 = icmp slt i64 %72, 4
  br i1 %73, label %85, label %74
74:
  %75 = phi i64 [ %83, %74 ], [ 4, %70 ]
  %76 = phi i64 [ %75, %74 ], [ 0, %70 ]
  %77 = shl nsw i64 %76, 3
  %78 = add nsw i64 %77, %162
  %79 = add nsw i64 %77, %1
  %80 = inttoptr i64 %78 to ptr
  %81 = load <4 x i64>, ptr %80, align 8
  %82 = inttoptr i64 %79 to ptr
  store <4 x i64> %81, ptr %82, align 8
  %83 = add nuw nsw i64 %75, 4
  %84 = icmp sgt i64 %83, %72
  br i1 %84, label %85, label %74
85:
  %86 = phi i64 [ 0, %70 ], [ %75, %74 ]
  %87 = and i64 %71, 4
  %88 = icmp eq i64 %87, 0
  br i1 %88, label %97, label %89
89:
  %90 = shl nsw i64 %86, 3
  %91 = add nsw i64 %90, %162
  %92 = add nsw i64 %90, %1
  %93 = inttoptr i64 %91 to ptr
  %94 = load <2 x i64>, ptr %93, align 8
  %95 = inttoptr i64 %92 to ptr
  store <2 x i64> %94, ptr %95, align 8
  %96 = or disjoint i64 %86, 2
  br label %97
97:
  %98 = phi i64 [ %96, %89 ], [ %86, %85 ]
  %99 = and i64 %71, 2
  %100 = icmp eq i64 %99, 0
  br i1 %100, label %108, label %101
101:
  %102 = shl i64 %98, 3
  %103 = add i64 %102, %162
  %104 = inttoptr i64 %103 to ptr
  %105 = load i64, ptr %104, align 8
  %106 = add i64 %102, %1
  %107 = inttoptr i64 %106 to ptr
  store i64 %105, ptr %107, align 8
  br label %108
108:
  %109 = phi i64 [ %72, %97 ], [ %72, %101 ], [ 0, %63 ]
  %110 = shl nsw i64 %109, 1
  %111 = load i64, ptr %69, align 8
  %112 = sub i64 %111, %110
  %113 = icmp slt i64 %112, 1
  br i1 %113, label %158, label %131
114:
  %115 = load i64, ptr %33, align 8
  store i64 %162, ptr %35, align 8
  store i64 %115, ptr %37, align 8
  %116 = load i64, ptr %9, align 8
  %117 = add i64 %161, 312
  %118 = inttoptr i64 %117 to ptr
  %119 = load i64, ptr %118, align 8
  %120 = load i64, ptr %39, align 8
  %121 = inttoptr i64 %120 to ptr
  %122 = tail call i64 %121(i64 %0, i64 %119)
  %123 = load i64, ptr %4, align 8
  %124 = icmp eq i64 %123, 0
  br i1 %124, label %125, label %158
125:
  %126 = load i64, ptr %9, align 8
  %127 = sub nsw i64 %126, %116
  %128 = freeze i64 %127
  %129 = ashr i64 %128, 2
  %130 = icmp slt i64 %129, 1
  br i1 %130, label %158, label %148
131:
  %132 = phi i64 [ %134, %131 ], [ %112, %108 ]
  %133 = phi i64 [ %135, %131 ], [ %110, %108 ]
  %134 = add nsw i64 %132, -1
  %135 = add i64 %133, 1
  %136 = shl i64 %133, 3
  %137 = add i64 %136, %170
  %138 = inttoptr i64 %137 to ptr
  %139 = load i64, ptr %138, align 8
  %140 = shl i64 %139, 2
  %141 = add i64 %140, %162
  %142 = inttoptr i64 %141 to ptr
  %143 = load i32, ptr %142, align 4
  %144 = shl i64 %133, 2
  %145 = add i64 %144, %1
  %146 = inttoptr i64 %145 to ptr
  store i32 %143, ptr %146, align 4
  %147 = icmp samesign ugt i64 %132, 1
  br i1 %147, label %131, label %158
148:
  %149 = phi i64 [ %150, %148 ], [ 0, %125 ]
  %150 = add nuw nsw i64 %149, 1
  %151 = shl i64 %149, 2
  %152 = add i64 %151, %116
  %153 = inttoptr i64 %152 to ptr
  %154 = load i32, ptr %153, align 4
  %155 = add i64 %151, %1
  %156 = inttoptr i64 %155 to ptr
  store i32 %154, ptr %156, align 4
  %157 = icmp eq i64 %150, %129
  br i1 %157, label %158, label %148
158:
  store i64 %28, ptr %9, align 8
  br label %172
159:
  %160 = phi ptr [ %62, %42 ], [ %23, %26 ]
  %161 = phi i64 [ %60, %42 ], [ %21, %26 ]
  %162 = phi i64 [ %59, %42 ], [ %29, %26 ]
  %163 = load i64, ptr %160, align 8
  %164 = shl i64 %163, 3
  %165 = add i64 %1, -8
  %166 = add i64 %165, %164
  %167 = inttoptr i64 %166 to ptr
  store i64 0, ptr %167, align 8
  %168 = add i64 %161, 424
  %169 = inttoptr i64 %168 to ptr
  %170 = load i64, ptr %169, align 8
  %171 = icmp eq i64 %170, 0
  br i1 %171, label %114, label %63
172:
  %173 = load i64, ptr %4, align 8
  ret i64 %173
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
  br i1 %28, label %29, label %585
29:
  %30 = load i64, ptr %7, align 8
  %31 = getelementptr i8, ptr %1, i64 432
  %32 = load i64, ptr %31, align 8
  %33 = getelementptr i8, ptr %1, i64 64
  %34 = shl nsw i64 %5, 3
  %35 = add i64 %0, 224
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
  %71 = icmp slt i64 %23, 4
  %72 = and i64 %23, 2
  %73 = icmp eq i64 %72, 0
  %74 = and i64 %23, 1
  %75 = icmp eq i64 %74, 0
  %76 = add i64 %0, 192
  %77 = inttoptr i64 %76 to ptr
  %78 = icmp sgt i64 %23, 3
  %79 = tail call i64 @llvm.usub.sat.i64(i64 %23, i64 12)
  %80 = icmp sgt i64 %79, 0
  %81 = shl nsw i64 %79, 3
  %82 = sub nsw i64 %23, %79
  %83 = add nsw i64 %82, -4
  %84 = shl i64 %83, 2
  %85 = and i64 %84, -8
  %86 = shl i64 %83, 3
  %87 = icmp eq i64 %47, 0
  %88 = select i1 %41, i1 true, i1 %87
  br label %89
89:
  %90 = phi i64 [ %30, %29 ], [ %312, %311 ]
  %91 = phi i64 [ 0, %29 ], [ %92, %311 ]
  %92 = add nuw nsw i64 %91, 1
  %93 = add nsw i64 %91, %6
  %94 = load i64, ptr %33, align 8
  %95 = mul nsw i64 %93, %34
  %96 = add nsw i64 %95, %94
  %97 = load i64, ptr %15, align 8
  %98 = add i64 %97, 328
  %99 = inttoptr i64 %98 to ptr
  %100 = load i64, ptr %99, align 8
  %101 = shl nsw i64 %100, 3
  %102 = add i64 %97, 336
  %103 = inttoptr i64 %102 to ptr
  %104 = load i64, ptr %103, align 8
  %105 = shl nsw i64 %104, 4
  %106 = add i64 %101, %96
  %107 = add i64 %106, %105
  %108 = add nsw i64 %107, %101
  %109 = xor i64 %108, %96
  %110 = icmp slt i64 %109, 4096
  br i1 %110, label %111, label %316
111:
  %112 = add i64 %97, 88
  %113 = inttoptr i64 %112 to ptr
  %114 = load i64, ptr %113, align 8
  %115 = icmp sgt i64 %114, 15
  br i1 %115, label %116, label %316
116:
  %117 = add i64 %97, 320
  %118 = inttoptr i64 %117 to ptr
  %119 = load i64, ptr %118, align 8
  %120 = icmp slt i64 %119, 1
  br i1 %120, label %316, label %121
121:
  %122 = phi i64 [ %123, %121 ], [ 0, %116 ]
  %123 = add nuw nsw i64 %122, 1
  %124 = shl i64 %122, 2
  %125 = add i64 %124, %107
  %126 = inttoptr i64 %125 to ptr
  %127 = load i32, ptr %126, align 4
  %128 = zext i32 %127 to i64
  %129 = and i64 %128, 3
  %130 = icmp eq i64 %129, 0
  %131 = shl nuw nsw i64 %128, 1
  %132 = select i1 %130, i64 %131, i64 0
  %133 = add nsw i64 %132, %97
  %134 = inttoptr i64 %133 to ptr
  tail call void @llvm.prefetch.p0(ptr %134, i32 0, i32 3, i32 1)
  %135 = add nsw i64 %133, 56
  %136 = inttoptr i64 %135 to ptr
  tail call void @llvm.prefetch.p0(ptr %136, i32 0, i32 3, i32 1)
  %137 = icmp eq i64 %119, %123
  br i1 %137, label %316, label %121
138:
  %139 = load i64, ptr %36, align 8
  %140 = icmp sgt i64 %139, %4
  %141 = add nsw i64 %139, %90
  %142 = icmp sgt i64 %141, %10
  %143 = select i1 %140, i1 true, i1 %142
  br i1 %143, label %585, label %144
144:
  %145 = load i64, ptr %38, align 8
  %146 = icmp slt i64 %139, 1
  br i1 %146, label %311, label %319
147:
  br i1 %52, label %148, label %190
148:
  %149 = phi i64 [ %187, %148 ], [ -7046029254386353131, %147 ]
  %150 = phi i64 [ %188, %148 ], [ 0, %147 ]
  %151 = shl nsw i64 %150, 3
  %152 = add nsw i64 %151, %323
  %153 = inttoptr i64 %152 to ptr
  %154 = load <8 x i32>, ptr %153, align 8
  %155 = add i64 %152, 32
  %156 = inttoptr i64 %155 to ptr
  %157 = load <8 x i32>, ptr %156, align 8
  %158 = add i64 %152, 64
  %159 = inttoptr i64 %158 to ptr
  %160 = load <8 x i32>, ptr %159, align 8
  %161 = add <8 x i32> %154, <i32 2145886104, i32 -1810434672, i32 -1650235394, i32 -1753684272, i32 -167560557, i32 1812092621, i32 -522700185, i32 -1397173567>
  %162 = bitcast <8 x i32> %161 to <4 x i64>
  %163 = bitcast <8 x i32> %161 to <4 x i64>
  %164 = and <4 x i64> %163, splat (i64 4294967295)
  %165 = lshr <4 x i64> %162, splat (i64 32)
  %166 = mul nuw <4 x i64> %164, %165
  %167 = add <8 x i32> %157, <i32 -1386084873, i32 1624758174, i32 -1058379633, i32 -357306927, i32 -46177682, i32 -1803772536, i32 -1443729616, i32 1839513038>
  %168 = bitcast <8 x i32> %167 to <4 x i64>
  %169 = bitcast <8 x i32> %167 to <4 x i64>
  %170 = and <4 x i64> %169, splat (i64 4294967295)
  %171 = lshr <4 x i64> %168, splat (i64 32)
  %172 = mul nuw <4 x i64> %170, %171
  %173 = add <8 x i32> %160, <i32 -2102075694, i32 -1998450473, i32 1129608853, i32 -2077914250, i32 -2098812115, i32 -1298191371, i32 136309310, i32 1205697524>
  %174 = bitcast <8 x i32> %173 to <4 x i64>
  %175 = bitcast <8 x i32> %173 to <4 x i64>
  %176 = and <4 x i64> %175, splat (i64 4294967295)
  %177 = lshr <4 x i64> %174, splat (i64 32)
  %178 = mul nuw <4 x i64> %176, %177
  %179 = add <4 x i64> %172, %166
  %180 = add <4 x i64> %179, %178
  %181 = tail call i64 @llvm.vector.reduce.add.v4i64(<4 x i64> %180)
  %182 = xor i64 %181, %149
  %183 = zext i64 %182 to i128
  %184 = mul nuw i128 %183, 15485907386658061715
  %185 = lshr i128 %184, 64
  %186 = xor i128 %185, %184
  %187 = trunc i128 %186 to i64
  %188 = add nuw nsw i64 %150, 12
  %189 = icmp slt i64 %188, %51
  br i1 %189, label %148, label %190
190:
  %191 = phi i64 [ -7046029254386353131, %147 ], [ %187, %148 ]
  %192 = add nsw i64 %323, %53
  %193 = inttoptr i64 %192 to ptr
  %194 = load <8 x i32>, ptr %193, align 8
  %195 = add i64 %57, %192
  %196 = inttoptr i64 %195 to ptr
  %197 = load <8 x i32>, ptr %196, align 8
  %198 = add i64 %59, %323
  %199 = inttoptr i64 %198 to ptr
  %200 = load <8 x i32>, ptr %199, align 8
  %201 = add <8 x i32> %194, <i32 2145886104, i32 -1810434672, i32 -1650235394, i32 -1753684272, i32 -167560557, i32 1812092621, i32 -522700185, i32 -1397173567>
  %202 = bitcast <8 x i32> %201 to <4 x i64>
  %203 = bitcast <8 x i32> %201 to <4 x i64>
  %204 = and <4 x i64> %203, splat (i64 4294967295)
  %205 = lshr <4 x i64> %202, splat (i64 32)
  %206 = mul nuw <4 x i64> %204, %205
  %207 = add <8 x i32> %197, <i32 -1386084873, i32 1624758174, i32 -1058379633, i32 -357306927, i32 -46177682, i32 -1803772536, i32 -1443729616, i32 1839513038>
  %208 = bitcast <8 x i32> %207 to <4 x i64>
  %209 = bitcast <8 x i32> %207 to <4 x i64>
  %210 = and <4 x i64> %209, splat (i64 4294967295)
  %211 = lshr <4 x i64> %208, splat (i64 32)
  %212 = mul nuw <4 x i64> %210, %211
  %213 = add <8 x i32> %200, <i32 -2102075694, i32 -1998450473, i32 1129608853, i32 -2077914250, i32 -2098812115, i32 -1298191371, i32 136309310, i32 1205697524>
  %214 = bitcast <8 x i32> %213 to <4 x i64>
  %215 = bitcast <8 x i32> %213 to <4 x i64>
  %216 = and <4 x i64> %215, splat (i64 4294967295)
  %217 = lshr <4 x i64> %214, splat (i64 32)
  %218 = mul nuw <4 x i64> %216, %217
  %219 = add <4 x i64> %212, %206
  %220 = add <4 x i64> %219, %218
  %221 = tail call i64 @llvm.vector.reduce.add.v4i64(<4 x i64> %220)
  %222 = xor i64 %221, %191
  %223 = zext i64 %222 to i128
  %224 = mul nuw i128 %223, 15485907386658061715
  %225 = lshr i128 %224, 64
  %226 = xor i128 %225, %224
  %227 = trunc i128 %226 to i64
  br label %324
228:
  br i1 %88, label %229, label %246
229:
  %230 = phi i64 [ -7046029254386353131, %228 ], [ %268, %248 ]
  br i1 %49, label %236, label %231
231:
  %232 = add i64 %323, %50
  %233 = inttoptr i64 %232 to ptr
  %234 = load i64, ptr %233, align 8
  %235 = xor i64 %234, %230
  br label %236
236:
  %237 = phi i64 [ %235, %231 ], [ %230, %229 ]
  %238 = lshr i64 %237, 32
  %239 = xor i64 %238, %237
  %240 = mul i64 %239, -2960836687051489901
  %241 = lshr i64 %240, 32
  %242 = xor i64 %241, %240
  %243 = mul i64 %242, -2960836687051489901
  %244 = lshr i64 %243, 32
  %245 = xor i64 %244, %243
  br label %324
246:
  %247 = add i64 %323, 8
  br label %248
248:
  %249 = phi i64 [ -7046029254386353131, %246 ], [ %268, %248 ]
  %250 = phi i64 [ 0, %246 ], [ %253, %248 ]
  %251 = phi i64 [ %47, %246 ], [ %252, %248 ]
  %252 = add nsw i64 %251, -1
  %253 = add nuw nsw i64 %250, 2
  %254 = shl i64 %250, 3
  %255 = add i64 %254, %323
  %256 = inttoptr i64 %255 to ptr
  %257 = load i64, ptr %256, align 8
  %258 = xor i64 %257, -2960836687051489901
  %259 = add i64 %247, %254
  %260 = inttoptr i64 %259 to ptr
  %261 = load i64, ptr %260, align 8
  %262 = xor i64 %261, %249
  %263 = zext i64 %258 to i128
  %264 = zext i64 %262 to i128
  %265 = mul nuw i128 %264, %263
  %266 = lshr i128 %265, 64
  %267 = xor i128 %266, %265
  %268 = trunc i128 %267 to i64
  %269 = icmp sgt i64 %251, 1
  br i1 %269, label %248, label %229
270:
  %271 = icmp ne i64 %493, %93
  br i1 %69, label %306, label %272
272:
  %273 = add nsw i64 %347, %20
  %274 = mul nsw i64 %70, %339
  %275 = add nsw i64 %274, %11
  br i1 %71, label %287, label %276
276:
  %277 = phi i64 [ %285, %276 ], [ 4, %272 ]
  %278 = phi i64 [ %277, %276 ], [ 0, %272 ]
  %279 = shl nsw i64 %278, 3
  %280 = add nsw i64 %279, %273
  %281 = add nsw i64 %279, %275
  %282 = inttoptr i64 %280 to ptr
  %283 = load <4 x i64>, ptr %282, align 8
  %284 = inttoptr i64 %281 to ptr
  store <4 x i64> %283, ptr %284, align 8
  %285 = add nuw nsw i64 %277, 4
  %286 = icmp sgt i64 %285, %23
  br i1 %286, label %287, label %276
287:
  %288 = phi i64 [ 0, %272 ], [ %277, %276 ]
  br i1 %73, label %297, label %289
289:
  %290 = shl nsw i64 %288, 3
  %291 = add nsw i64 %290, %273
  %292 = add nsw i64 %290, %275
  %293 = inttoptr i64 %291 to ptr
  %294 = load <2 x i64>, ptr %293, align 8
  %295 = inttoptr i64 %292 to ptr
  store <2 x i64> %294, ptr %295, align 8
  %296 = or disjoint i64 %288, 2
  br label %297
297:
  %298 = phi i64 [ %296, %289 ], [ %288, %287 ]
  br i1 %75, label %495, label %299
299:
  %300 = shl i64 %298, 3
  %301 = add i64 %300, %273
  %302 = inttoptr i64 %301 to ptr
  %303 = load i64, ptr %302, align 8
  %304 = add i64 %300, %275
  %305 = inttoptr i64 %304 to ptr
  store i64 %303, ptr %305, align 8
  br label %495
306:
  %307 = phi i1 [ %584, %582 ], [ %271, %270 ]
  %308 = zext i1 %307 to i64
  %309 = add nsw i64 %339, %308
  %310 = icmp eq i64 %139, %341
  br i1 %310, label %311, label %338
311:
  %312 = phi i64 [ %90, %144 ], [ %309, %306 ]
  %313 = getelementptr i64, ptr %7, i64 %91
  %314 = getelementptr i8, ptr %313, i64 8
  store i64 %312, ptr %314, align 8
  %315 = icmp eq i64 %92, %27
  br i1 %315, label %585, label %89
316:
  store i8 0, ptr %13, align 1
  call fastcc void @generate_0(ptr %13, i64 %0, i64 %96, i64 %24, i64 %4)
  %317 = load i8, ptr %13, align 1
  %318 = icmp eq i8 %317, 0
  br i1 %318, label %585, label %138
319:
  %320 = phi i64 [ %321, %324 ], [ 0, %144 ]
  %321 = add nuw nsw i64 %320, 1
  %322 = mul nsw i64 %320, %34
  %323 = add nsw i64 %322, %24
  br i1 %39, label %147, label %228
324:
  %325 = phi i64 [ %227, %190 ], [ %245, %236 ]
  %326 = or i64 %325, 4294967296
  %327 = shl i64 %320, 3
  %328 = add i64 %327, %145
  %329 = inttoptr i64 %328 to ptr
  store i64 %326, ptr %329, align 8
  %330 = load i64, ptr %60, align 8
  %331 = sub nsw i64 64, %330
  %332 = lshr i64 %326, %331
  %333 = shl nsw i64 %332, 6
  %334 = load i64, ptr %61, align 8
  %335 = add nsw i64 %333, %334
  %336 = inttoptr i64 %335 to ptr
  tail call void @llvm.prefetch.p0(ptr %336, i32 0, i32 3, i32 1)
  %337 = icmp eq i64 %139, %321
  br i1 %337, label %338, label %319
338:
  %339 = phi i64 [ %309, %306 ], [ %90, %324 ]
  %340 = phi i64 [ %341, %306 ], [ 0, %324 ]
  %341 = add nuw nsw i64 %340, 1
  %342 = shl i64 %340, 3
  %343 = add i64 %342, %145
  %344 = inttoptr i64 %343 to ptr
  %345 = load i64, ptr %344, align 8
  %346 = mul nsw i64 %340, %34
  %347 = add nsw i64 %346, %24
  %348 = load i64, ptr %61, align 8
  %349 = load i64, ptr %60, align 8
  %350 = load i64, ptr %33, align 8
  %351 = shl i64 64, %349
  %352 = add nsw i64 %351, -1
  %353 = sub nsw i64 64, %349
  %354 = lshr i64 %345, %353
  %355 = shl nsw i64 %354, 6
  %356 = lshr i64 %345, 32
  %357 = trunc nuw i64 %356 to i32
  %358 = insertelement <8 x i32> poison, i32 %357, i64 0
  %359 = shufflevector <8 x i32> %358, <8 x i32> poison, <8 x i32> zeroinitializer
  %360 = inttoptr i64 %347 to ptr
  %361 = add nsw i64 %347, %53
  %362 = inttoptr i64 %361 to ptr
  %363 = add i64 %361, %67
  %364 = inttoptr i64 %363 to ptr
  %365 = add i64 %361, %68
  %366 = inttoptr i64 %365 to ptr
  br label %367
367:
  %368 = phi i64 [ %355, %338 ], [ %482, %480 ]
  %369 = add nsw i64 %368, %348
  %370 = inttoptr i64 %369 to ptr
  %371 = load <16 x i32>, ptr %370, align 64
  %372 = shufflevector <16 x i32> %371, <16 x i32> poison, <8 x i32> <i32 1, i32 3, i32 5, i32 7, i32 9, i32 11, i32 13, i32 15>
  %373 = icmp eq <8 x i32> %372, %359
  %374 = bitcast <8 x i1> %373 to i8
  %375 = icmp eq i8 %374, 0
  br i1 %375, label %471, label %376
376:
  %377 = zext i8 %374 to i64
  br label %378
378:
  %379 = phi i64 [ %469, %467 ], [ %377, %376 ]
  %380 = tail call i64 @llvm.cttz.i64(i64 %379, i1 true)
  %381 = shl nuw nsw i64 %380, 3
  %382 = add i64 %381, %369
  %383 = inttoptr i64 %382 to ptr
  %384 = load i64, ptr %383, align 8
  %385 = and i64 %384, 4294967295
  %386 = add nsw i64 %385, -1
  %387 = mul nsw i64 %386, %34
  %388 = add nsw i64 %387, %350
  br i1 %62, label %389, label %446
389:
  br i1 %52, label %390, label %423
390:
  %391 = phi i64 [ %421, %390 ], [ 0, %389 ]
  %392 = phi i64 [ %420, %390 ], [ 0, %389 ]
  %393 = shl nsw i64 %391, 3
  %394 = add nsw i64 %393, %388
  %395 = add nsw i64 %393, %347
  %396 = inttoptr i64 %394 to ptr
  %397 = load <4 x i64>, ptr %396, align 8
  %398 = add i64 %394, 32
  %399 = inttoptr i64 %398 to ptr
  %400 = load <4 x i64>, ptr %399, align 8
  %401 = add i64 %394, 64
  %402 = inttoptr i64 %401 to ptr
  %403 = load <4 x i64>, ptr %402, align 8
  %404 = inttoptr i64 %395 to ptr
  %405 = load <4 x i64>, ptr %404, align 8
  %406 = add i64 %395, 32
  %407 = inttoptr i64 %406 to ptr
  %408 = load <4 x i64>, ptr %407, align 8
  %409 = add i64 %395, 64
  %410 = inttoptr i64 %409 to ptr
  %411 = load <4 x i64>, ptr %410, align 8
  %412 = icmp ne <4 x i64> %397, %405
  %413 = icmp ne <4 x i64> %400, %408
  %414 = or <4 x i1> %412, %413
  %415 = icmp ne <4 x i64> %403, %411
  %416 = or <4 x i1> %414, %415
  %417 = bitcast <4 x i1> %416 to i4
  %418 = icmp ne i4 %417, 0
  %419 = zext i1 %418 to i64
  %420 = or i64 %392, %419
  %421 = add nuw nsw i64 %391, 12
  %422 = icmp slt i64 %421, %51
  br i1 %422, label %390, label %423
423:
  %424 = phi i64 [ 0, %389 ], [ %420, %390 ]
  %425 = add nsw i64 %388, %53
  %426 = inttoptr i64 %425 to ptr
  %427 = load <4 x i64>, ptr %426, align 8
  %428 = add i64 %425, %67
  %429 = inttoptr i64 %428 to ptr
  %430 = load <4 x i64>, ptr %429, align 8
  %431 = add i64 %425, %68
  %432 = inttoptr i64 %431 to ptr
  %433 = load <4 x i64>, ptr %432, align 8
  %434 = load <4 x i64>, ptr %362, align 8
  %435 = load <4 x i64>, ptr %364, align 8
  %436 = load <4 x i64>, ptr %366, align 8
  %437 = icmp ne <4 x i64> %427, %434
  %438 = icmp ne <4 x i64> %430, %435
  %439 = or <4 x i1> %437, %438
  %440 = icmp ne <4 x i64> %433, %436
  %441 = or <4 x i1> %439, %440
  %442 = bitcast <4 x i1> %441 to i4
  %443 = icmp ne i4 %442, 0
  %444 = zext i1 %443 to i64
  %445 = or i64 %424, %444
  br label %483
446:
  br i1 %64, label %454, label %447
447:
  %448 = inttoptr i64 %388 to ptr
  %449 = load <2 x i64>, ptr %448, align 8
  %450 = load <2 x i64>, ptr %360, align 8
  %451 = icmp ne <2 x i64> %449, %450
  %452 = bitcast <2 x i1> %451 to i2
  %453 = zext i2 %452 to i64
  br label %454
454:
  %455 = phi i64 [ %453, %447 ], [ 0, %446 ]
  %456 = phi i64 [ 16, %447 ], [ 0, %446 ]
  br i1 %49, label %483, label %457
457:
  %458 = add i64 %456, %388
  %459 = inttoptr i64 %458 to ptr
  %460 = load i64, ptr %459, align 8
  %461 = add i64 %456, %347
  %462 = inttoptr i64 %461 to ptr
  %463 = load i64, ptr %462, align 8
  %464 = icmp ne i64 %460, %463
  %465 = zext i1 %464 to i64
  %466 = or i64 %455, %465
  br label %483
467:
  %468 = add nsw i64 %379, -1
  %469 = and i64 %468, %379
  %470 = icmp eq i64 %469, 0
  br i1 %470, label %471, label %378
471:
  %472 = icmp eq <8 x i32> %372, zeroinitializer
  %473 = bitcast <8 x i1> %472 to i8
  %474 = icmp eq i8 %473, 0
  br i1 %474, label %480, label %475
475:
  %476 = icmp slt i64 %339, 0
  %477 = select i1 %476, i64 %10, i64 0
  %478 = getelementptr i32, ptr %9, i64 %339
  %479 = getelementptr i32, ptr %478, i64 %477
  store i32 -1, ptr %479, align 4
  br label %585
480:
  %481 = add nsw i64 %368, 64
  %482 = and i64 %481, %352
  br label %367
483:
  %484 = phi i64 [ %445, %423 ], [ %466, %457 ], [ %455, %454 ]
  %485 = icmp eq i64 %484, 0
  br i1 %485, label %486, label %467
486:
  %487 = icmp slt i64 %339, 0
  %488 = select i1 %487, i64 %10, i64 0
  %489 = getelementptr i32, ptr %9, i64 %339
  %490 = getelementptr i32, ptr %489, i64 %488
  %491 = trunc i64 %386 to i32
  store i32 %491, ptr %490, align 4
  %492 = shl i64 %386, 32
  %493 = ashr exact i64 %492, 32
  %494 = icmp slt i64 %493, 0
  br i1 %494, label %585, label %270
495:
  %496 = load i64, ptr %77, align 8
  br i1 %78, label %497, label %560
497:
  br i1 %80, label %498, label %531
498:
  %499 = phi i64 [ %528, %498 ], [ 0, %497 ]
  %500 = phi i64 [ %529, %498 ], [ 0, %497 ]
  %501 = shl nsw i64 %500, 3
  %502 = add nsw i64 %501, %273
  %503 = add nsw i64 %501, %496
  %504 = inttoptr i64 %502 to ptr
  %505 = load <4 x i64>, ptr %504, align 8
  %506 = add i64 %502, 32
  %507 = inttoptr i64 %506 to ptr
  %508 = load <4 x i64>, ptr %507, align 8
  %509 = add i64 %502, 64
  %510 = inttoptr i64 %509 to ptr
  %511 = load <4 x i64>, ptr %510, align 8
  %512 = inttoptr i64 %503 to ptr
  %513 = load <4 x i64>, ptr %512, align 8
  %514 = add i64 %503, 32
  %515 = inttoptr i64 %514 to ptr
  %516 = load <4 x i64>, ptr %515, align 8
  %517 = add i64 %503, 64
  %518 = inttoptr i64 %517 to ptr
  %519 = load <4 x i64>, ptr %518, align 8
  %520 = icmp ne <4 x i64> %505, %513
  %521 = icmp ne <4 x i64> %508, %516
  %522 = or <4 x i1> %520, %521
  %523 = icmp ne <4 x i64> %511, %519
  %524 = or <4 x i1> %522, %523
  %525 = bitcast <4 x i1> %524 to i4
  %526 = icmp ne i4 %525, 0
  %527 = zext i1 %526 to i64
  %528 = or i64 %499, %527
  %529 = add nuw nsw i64 %500, 12
  %530 = icmp slt i64 %529, %79
  br i1 %530, label %498, label %531
531:
  %532 = phi i64 [ 0, %497 ], [ %528, %498 ]
  %533 = add nsw i64 %273, %81
  %534 = add nsw i64 %496, %81
  %535 = inttoptr i64 %533 to ptr
  %536 = load <4 x i64>, ptr %535, align 8
  %537 = add i64 %533, %85
  %538 = inttoptr i64 %537 to ptr
  %539 = load <4 x i64>, ptr %538, align 8
  %540 = add i64 %533, %86
  %541 = inttoptr i64 %540 to ptr
  %542 = load <4 x i64>, ptr %541, align 8
  %543 = inttoptr i64 %534 to ptr
  %544 = load <4 x i64>, ptr %543, align 8
  %545 = add i64 %534, %85
  %546 = inttoptr i64 %545 to ptr
  %547 = load <4 x i64>, ptr %546, align 8
  %548 = add i64 %534, %86
  %549 = inttoptr i64 %548 to ptr
  %550 = load <4 x i64>, ptr %549, align 8
  %551 = icmp ne <4 x i64> %536, %544
  %552 = icmp ne <4 x i64> %539, %547
  %553 = or <4 x i1> %551, %552
  %554 = icmp ne <4 x i64> %542, %550
  %555 = or <4 x i1> %553, %554
  %556 = bitcast <4 x i1> %555 to i4
  %557 = icmp ne i4 %556, 0
  %558 = zext i1 %557 to i64
  %559 = or i64 %532, %558
  br label %582
560:
  br i1 %73, label %569, label %561
561:
  %562 = inttoptr i64 %273 to ptr
  %563 = load <2 x i64>, ptr %562, align 8
  %564 = inttoptr i64 %496 to ptr
  %565 = load <2 x i64>, ptr %564, align 8
  %566 = icmp ne <2 x i64> %563, %565
  %567 = bitcast <2 x i1> %566 to i2
  %568 = zext i2 %567 to i64
  br label %569
569:
  %570 = phi i64 [ 16, %561 ], [ 0, %560 ]
  %571 = phi i64 [ %568, %561 ], [ 0, %560 ]
  br i1 %75, label %582, label %572
572:
  %573 = add i64 %570, %273
  %574 = inttoptr i64 %573 to ptr
  %575 = load i64, ptr %574, align 8
  %576 = add i64 %570, %496
  %577 = inttoptr i64 %576 to ptr
  %578 = load i64, ptr %577, align 8
  %579 = icmp ne i64 %575, %578
  %580 = zext i1 %579 to i64
  %581 = or i64 %571, %580
  br label %582
582:
  %583 = phi i64 [ %559, %531 ], [ %581, %572 ], [ %571, %569 ]
  %584 = icmp ne i64 %583, 0
  br label %306
585:
  %586 = phi i64 [ %25, %12 ], [ %91, %475 ], [ %91, %486 ], [ %25, %311 ], [ %91, %316 ], [ %91, %138 ]
  ret i64 %586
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
  %50 = phi i64 [ 0, %11 ], [ %53, %114 ]
  %51 = icmp eq i64 %50, %38
  br i1 %51, label %119, label %52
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
  %65 = icmp slt i64 %64, 4
  br i1 %65, label %77, label %66
66:
  %67 = phi i64 [ %75, %66 ], [ 4, %61 ]
  %68 = phi i64 [ %67, %66 ], [ 0, %61 ]
  %69 = shl nsw i64 %68, 3
  %70 = add nsw i64 %69, %63
  %71 = add nsw i64 %69, %21
  %72 = inttoptr i64 %70 to ptr
  %73 = load <4 x i64>, ptr %72, align 8
  %74 = inttoptr i64 %71 to ptr
  store <4 x i64> %73, ptr %74, align 8
  %75 = add nuw nsw i64 %67, 4
  %76 = icmp sgt i64 %75, %64
  br i1 %76, label %77, label %66
77:
  %78 = phi i64 [ 0, %61 ], [ %67, %66 ]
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
  %88 = or disjoint i64 %78, 2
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
  br i1 %46, label %114, label %101
101:
  %102 = load i64, ptr %48, align 8
  %103 = inttoptr i64 %102 to ptr
  %104 = tail call i64 %103(i64 %0, i64 %1)
  %105 = and i64 %104, -257
  %106 = icmp eq i64 %105, 2
  br i1 %106, label %111, label %107
107:
  %108 = load i64, ptr %23, align 8
  %109 = icmp eq i64 %108, 8
  br i1 %109, label %111, label %110
110:
  store i64 2, ptr %23, align 8
  br label %111
111:
  %112 = icmp eq i64 %104, 258
  %113 = zext i1 %112 to i8
  br label %114
114:
  %115 = phi i8 [ %113, %111 ], [ 1, %100 ]
  %116 = getelementptr i8, ptr %9, i64 %50
  store i8 %115, ptr %116, align 1
  %117 = load i64, ptr %23, align 8
  %118 = icmp eq i64 %117, 0
  br i1 %118, label %49, label %119
119:
  %120 = phi i64 [ %50, %114 ], [ %6, %49 ]
  ret i64 %120
}
declare i64 @llvm.smax.i64(i64, i64)
declare i64 @llvm.smin.i64(i64, i64)
declare i64 @llvm.umin.i64(i64, i64)
declare i64 @llvm.usub.sat.i64(i64, i64)
declare i64 @llvm.vector.reduce.add.v4i64(<4 x i64>)
