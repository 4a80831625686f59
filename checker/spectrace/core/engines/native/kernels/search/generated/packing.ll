; made from 862b067c21a197bfbacb5247c0ca91ec7e1acab56e46afb62afc2a2f5d92b7cc
; by Numba 0.68.1, llvmlite 0.50.0, Python 3.14; python tests/generate_kernels.py writes it again
declare i64 @llvm.cttz.i64(i64, i1 immarg)
define noundef i64 @pack(i64 %0, i64 %1, i64 %2, i64 %3, ptr %4, i64 %5, ptr %6, i64 %7, ptr %8, i64 %9, ptr %10, i64 %11, i64 %12, ptr %13, i64 %14, i64 %15, ptr %16, i64 %17, i64 %18) nounwind {
  %20 = inttoptr i64 %0 to ptr
  %21 = load i64, ptr %20, align 8
  %22 = sub i64 %3, %2
  %23 = icmp slt i64 %22, 1
  br i1 %23, label %378, label %24
24:
  %25 = shl nuw nsw i64 1, %21
  %26 = shl i64 %14, %21
  %27 = add nsw i64 %14, 3
  %28 = and i64 %27, -4
  %29 = icmp sgt i64 %14, 0
  %30 = select i1 %29, i64 %28, i64 0
  %31 = icmp sgt i64 %30, 0
  %32 = sub i64 %26, %28
  %33 = add nuw i64 %32, 63
  %34 = lshr i64 %33, 6
  %35 = icmp slt i64 %32, 1
  %36 = icmp eq i64 %34, 0
  %37 = select i1 %35, i1 true, i1 %36
  %38 = and i64 %14, 4294967295
  %39 = icmp eq i64 %38, 0
  %40 = trunc i64 %14 to i32
  %41 = add nsw i64 %14, 2
  %42 = add i64 %0, 8
  %43 = inttoptr i64 %42 to ptr
  %44 = add i64 %0, 16
  %45 = icmp slt i64 %14, 1
  %46 = icmp eq i64 %21, 63
  br label %124
47:
  %48 = icmp sgt i64 %125, 1
  br i1 %48, label %124, label %378
49:
  br i1 %37, label %133, label %75
50:
  %51 = phi i64 [ %76, %53 ], [ %76, %75 ], [ %65, %55 ]
  %52 = icmp sgt i64 %77, 1
  br i1 %52, label %75, label %133
53:
  %54 = icmp eq i64 %108, 0
  br i1 %54, label %50, label %55
55:
  %56 = phi i64 [ %67, %55 ], [ %108, %53 ]
  %57 = phi i64 [ %65, %55 ], [ %76, %53 ]
  %58 = tail call i64 @llvm.cttz.i64(i64 %56, i1 true)
  %59 = add nsw i64 %58, %78
  %60 = icmp slt i64 %57, 0
  %61 = select i1 %60, i64 %5, i64 0
  %62 = getelementptr i32, ptr %4, i64 %57
  %63 = getelementptr i32, ptr %62, i64 %61
  %64 = trunc i64 %59 to i32
  store i32 %64, ptr %63, align 4
  %65 = add nsw i64 %57, 1
  %66 = add nsw i64 %56, -1
  %67 = and i64 %66, %56
  %68 = icmp eq i64 %67, 0
  br i1 %68, label %50, label %55
69:
  %70 = phi i64 [ %71, %69 ], [ 0, %124 ]
  %71 = add nuw nsw i64 %70, 1
  %72 = getelementptr i32, ptr %4, i64 %70
  %73 = trunc i64 %70 to i32
  store i32 %73, ptr %72, align 4
  %74 = icmp eq i64 %71, %30
  br i1 %74, label %49, label %69
75:
  %76 = phi i64 [ %51, %50 ], [ %28, %49 ]
  %77 = phi i64 [ %79, %50 ], [ %34, %49 ]
  %78 = phi i64 [ %80, %50 ], [ %28, %49 ]
  %79 = add nsw i64 %77, -1
  %80 = add i64 %78, 64
  %81 = sub nsw i64 %26, %78
  %82 = tail call i64 @llvm.smin.i64(i64 %81, i64 64)
  %83 = add nuw nsw i64 %82, 3
  %84 = lshr i64 %83, 2
  %85 = icmp slt i64 %81, 1
  %86 = icmp eq i64 %84, 0
  %87 = select i1 %85, i1 true, i1 %86
  br i1 %87, label %50, label %88
88:
  %89 = phi i64 [ %108, %88 ], [ 0, %75 ]
  %90 = phi i64 [ %92, %88 ], [ %84, %75 ]
  %91 = phi i64 [ %93, %88 ], [ 0, %75 ]
  %92 = add nsw i64 %90, -1
  %93 = add nuw i64 %91, 4
  %94 = add nsw i64 %91, %78
  %95 = shl nsw i64 %94, 3
  %96 = add nsw i64 %95, %132
  %97 = sub nsw i64 %94, %14
  %98 = shl nsw i64 %97, 3
  %99 = add nsw i64 %98, %132
  %100 = inttoptr i64 %96 to ptr
  %101 = load <4 x i64>, ptr %100, align 8
  %102 = inttoptr i64 %99 to ptr
  %103 = load <4 x i64>, ptr %102, align 8
  %104 = icmp ne <4 x i64> %101, %103
  %105 = bitcast <4 x i1> %104 to i4
  %106 = zext i4 %105 to i64
  %107 = shl i64 %106, %91
  %108 = or i64 %107, %89
  %109 = icmp samesign ugt i64 %90, 1
  br i1 %109, label %88, label %53
110:
  %111 = icmp slt i64 %233, 1
  br i1 %111, label %114, label %112
112:
  %113 = add i64 %277, 16
  br label %296
114:
  br i1 %136, label %323, label %115
115:
  %116 = add nsw i64 %270, -1
  %117 = ashr i64 %116, 3
  %118 = icmp sgt i64 %117, -1
  br i1 %118, label %119, label %47
119:
  %120 = add nuw nsw i64 %117, 1
  %121 = add nsw i64 %277, %272
  br label %355
122:
  %123 = icmp samesign ugt i64 %356, 1
  br i1 %123, label %355, label %47
124:
  %125 = phi i64 [ %22, %24 ], [ %127, %47 ]
  %126 = phi i64 [ %2, %24 ], [ %128, %47 ]
  %127 = add nsw i64 %125, -1
  %128 = add i64 %126, 1
  %129 = shl i64 %126, 3
  %130 = shl i64 %129, %21
  %131 = mul nsw i64 %130, %14
  %132 = add nsw i64 %131, %1
  br i1 %31, label %69, label %49
133:
  %134 = phi i64 [ %28, %49 ], [ %51, %50 ]
  br i1 %29, label %201, label %135
135:
  %136 = icmp sgt i64 %134, 0
  br i1 %136, label %207, label %232
137:
  %138 = phi i32 [ %159, %151 ], [ %230, %216 ]
  %139 = phi i64 [ %154, %151 ], [ %228, %216 ]
  %140 = zext nneg i32 %138 to i64
  %141 = add nsw i64 %140, -1
  %142 = mul i64 %141, %12
  %143 = getelementptr i64, ptr %10, i64 %142
  %144 = getelementptr i8, ptr %143, i64 8
  %145 = load i64, ptr %144, align 8
  %146 = icmp eq i64 %145, %222
  br i1 %146, label %147, label %151
147:
  %148 = getelementptr i8, ptr %143, i64 16
  %149 = load i64, ptr %148, align 8
  %150 = icmp eq i64 %149, %217
  br i1 %150, label %182, label %151
151:
  %152 = add nsw i64 %139, 1
  %153 = icmp slt i64 %152, %9
  %154 = select i1 %153, i64 %152, i64 0
  %155 = icmp slt i64 %154, 0
  %156 = select i1 %155, i64 %9, i64 0
  %157 = getelementptr i32, ptr %8, i64 %154
  %158 = getelementptr i32, ptr %157, i64 %156
  %159 = load i32, ptr %158, align 4
  %160 = icmp sgt i32 %159, 0
  br i1 %160, label %137, label %161
161:
  %162 = phi i64 [ %228, %216 ], [ %154, %151 ]
  %163 = add nsw i64 %208, 1
  %164 = icmp slt i64 %162, 0
  %165 = select i1 %164, i64 %9, i64 0
  %166 = getelementptr i32, ptr %8, i64 %162
  %167 = getelementptr i32, ptr %166, i64 %165
  %168 = trunc i64 %163 to i32
  store i32 %168, ptr %167, align 4
  %169 = icmp slt i64 %208, 0
  %170 = select i1 %169, i64 %11, i64 0
  %171 = add i64 %170, %208
  %172 = mul i64 %171, %12
  %173 = getelementptr i64, ptr %10, i64 %172
  %174 = getelementptr i8, ptr %173, i64 8
  store i64 %222, ptr %174, align 8
  %175 = getelementptr i8, ptr %173, i64 16
  store i64 %217, ptr %175, align 8
  %176 = getelementptr i8, ptr %173, i64 24
  store i64 %162, ptr %176, align 8
  %177 = mul i64 %217, %15
  %178 = getelementptr i64, ptr %13, i64 %177
  %179 = getelementptr i8, ptr %178, i64 8
  %180 = load i64, ptr %179, align 8
  store i64 %180, ptr %173, align 8
  %181 = add nsw i64 %180, 1
  store i64 %181, ptr %179, align 8
  br label %184
182:
  %183 = mul i64 %217, %15
  br label %184
184:
  %185 = phi i64 [ %183, %182 ], [ %177, %161 ]
  %186 = phi i64 [ %208, %182 ], [ %163, %161 ]
  %187 = phi i64 [ %141, %182 ], [ %208, %161 ]
  %188 = icmp slt i64 %187, 0
  %189 = select i1 %188, i64 %11, i64 0
  %190 = add i64 %189, %187
  %191 = mul i64 %190, %12
  %192 = getelementptr i64, ptr %10, i64 %191
  %193 = load i64, ptr %192, align 8
  %194 = getelementptr i64, ptr %13, i64 %185
  %195 = load i64, ptr %194, align 8
  %196 = xor i64 %195, %193
  %197 = getelementptr i16, ptr %6, i64 %209
  %198 = trunc i64 %196 to i16
  store i16 %198, ptr %197, align 2
  %199 = load i64, ptr %192, align 8
  store i64 %199, ptr %194, align 8
  %200 = icmp eq i64 %210, %134
  br i1 %200, label %232, label %207
201:
  %202 = phi i64 [ %203, %201 ], [ 0, %133 ]
  %203 = add nuw nsw i64 %202, 1
  %204 = mul i64 %202, %15
  %205 = getelementptr i64, ptr %13, i64 %204
  %206 = icmp eq i64 %14, %203
  tail call void @llvm.memset.p0.i64(ptr noundef nonnull align 8 dereferenceable(16) %205, i8 0, i64 16, i1 false)
  br i1 %206, label %135, label %201
207:
  %208 = phi i64 [ %186, %184 ], [ 0, %135 ]
  %209 = phi i64 [ %210, %184 ], [ 0, %135 ]
  %210 = add nuw nsw i64 %209, 1
  %211 = getelementptr i32, ptr %4, i64 %209
  %212 = load i32, ptr %211, align 4
  br i1 %39, label %216, label %213
213:
  %214 = urem i32 %212, %40
  %215 = zext i32 %214 to i64
  br label %216
216:
  %217 = phi i64 [ %215, %213 ], [ 0, %207 ]
  %218 = sext i32 %212 to i64
  %219 = shl nsw i64 %218, 3
  %220 = add i64 %219, %132
  %221 = inttoptr i64 %220 to ptr
  %222 = load i64, ptr %221, align 8
  %223 = mul i64 %217, -7046029254386353131
  %224 = add i64 %222, %223
  %225 = mul i64 %224, -2960836687051489901
  %226 = lshr i64 %225, 32
  %227 = mul i64 %226, %9
  %228 = lshr i64 %227, 32
  %229 = getelementptr i32, ptr %8, i64 %228
  %230 = load i32, ptr %229, align 4
  %231 = icmp sgt i32 %230, 0
  br i1 %231, label %137, label %161
232:
  %233 = phi i64 [ 0, %135 ], [ %186, %184 ]
  br i1 %29, label %258, label %269
234:
  %235 = phi i64 [ %238, %234 ], [ 0, %258 ]
  %236 = shl nuw i64 1, %235
  %237 = icmp slt i64 %236, %265
  %238 = add nuw nsw i64 %235, 1
  br i1 %237, label %234, label %239
239:
  %240 = add nuw nsw i64 %261, 1
  %241 = and i64 %260, 63
  %242 = add nuw nsw i64 %235, %241
  %243 = icmp samesign ugt i64 %242, 64
  %244 = sub i64 0, %260
  %245 = and i64 %244, 63
  %246 = select i1 %243, i64 %245, i64 0
  %247 = add nsw i64 %246, %260
  %248 = icmp eq i64 %235, 0
  %249 = shl i64 %247, 4
  %250 = select i1 %248, i64 0, i64 %249
  %251 = shl i64 %259, 32
  %252 = or i64 %251, %250
  %253 = or i64 %252, %235
  %254 = getelementptr i8, ptr %263, i64 16
  store i64 %253, ptr %254, align 8
  %255 = add nsw i64 %265, %259
  %256 = add nsw i64 %247, %235
  %257 = icmp eq i64 %14, %240
  br i1 %257, label %266, label %258
258:
  %259 = phi i64 [ %255, %239 ], [ %41, %232 ]
  %260 = phi i64 [ %256, %239 ], [ 0, %232 ]
  %261 = phi i64 [ %240, %239 ], [ 0, %232 ]
  %262 = mul i64 %261, %15
  %263 = getelementptr i64, ptr %13, i64 %262
  %264 = getelementptr i8, ptr %263, i64 8
  %265 = load i64, ptr %264, align 8
  br label %234
266:
  %267 = add nsw i64 %256, 7
  %268 = ashr i64 %267, 3
  br label %269
269:
  %270 = phi i64 [ 0, %232 ], [ %268, %266 ]
  %271 = add nsw i64 %233, %41
  %272 = shl nsw i64 %271, 3
  %273 = shl i64 %270, %21
  %274 = add nsw i64 %273, 15
  %275 = and i64 %274, -8
  %276 = add nsw i64 %275, %272
  %277 = atomicrmw add ptr %43, i64 %276 acq_rel, align 8
  %278 = add i64 %44, %129
  %279 = inttoptr i64 %278 to ptr
  store i64 %277, ptr %279, align 8
  %280 = inttoptr i64 %277 to ptr
  store i64 %270, ptr %280, align 8
  %281 = add i64 %277, 8
  %282 = inttoptr i64 %281 to ptr
  store i64 %272, ptr %282, align 8
  br i1 %45, label %110, label %283
283:
  %284 = add i64 %277, 16
  br label %285
285:
  %286 = phi i64 [ 0, %283 ], [ %287, %285 ]
  %287 = add nuw nsw i64 %286, 1
  %288 = mul i64 %286, %15
  %289 = getelementptr i64, ptr %13, i64 %288
  %290 = getelementptr i8, ptr %289, i64 16
  %291 = load i64, ptr %290, align 8
  %292 = shl i64 %286, 3
  %293 = add i64 %284, %292
  %294 = inttoptr i64 %293 to ptr
  store i64 %291, ptr %294, align 8
  %295 = icmp eq i64 %14, %287
  br i1 %295, label %110, label %285
296:
  %297 = phi i64 [ 0, %112 ], [ %298, %296 ]
  %298 = add nuw nsw i64 %297, 1
  %299 = mul i64 %297, %12
  %300 = getelementptr i64, ptr %10, i64 %299
  %301 = getelementptr i8, ptr %300, i64 16
  %302 = load i64, ptr %301, align 8
  %303 = shl i64 %302, 3
  %304 = add i64 %113, %303
  %305 = inttoptr i64 %304 to ptr
  %306 = load i64, ptr %305, align 8
  %307 = ashr i64 %306, 29
  %308 = and i64 %307, -8
  %309 = add nsw i64 %308, %277
  %310 = load i64, ptr %300, align 8
  %311 = getelementptr i8, ptr %300, i64 8
  %312 = load i64, ptr %311, align 8
  %313 = shl i64 %310, 3
  %314 = add i64 %309, %313
  %315 = inttoptr i64 %314 to ptr
  store i64 %312, ptr %315, align 8
  %316 = getelementptr i8, ptr %300, i64 24
  %317 = load i64, ptr %316, align 8
  %318 = icmp slt i64 %317, 0
  %319 = select i1 %318, i64 %9, i64 0
  %320 = getelementptr i32, ptr %8, i64 %317
  %321 = getelementptr i32, ptr %320, i64 %319
  store i32 0, ptr %321, align 4
  %322 = icmp eq i64 %298, %233
  br i1 %322, label %114, label %296
323:
  %324 = phi i64 [ %325, %335 ], [ 0, %114 ]
  %325 = add nuw nsw i64 %324, 1
  br i1 %39, label %335, label %326
326:
  %327 = getelementptr i32, ptr %4, i64 %324
  %328 = load i32, ptr %327, align 4
  %329 = udiv i32 %328, %40
  %330 = zext i32 %329 to i64
  %331 = urem i32 %328, %40
  %332 = zext i32 %331 to i64
  %333 = shl nuw nsw i64 %332, 3
  %334 = add nuw nsw i64 %333, 16
  br label %335
335:
  %336 = phi i64 [ %330, %326 ], [ 0, %323 ]
  %337 = phi i64 [ %334, %326 ], [ 16, %323 ]
  %338 = add i64 %337, %277
  %339 = inttoptr i64 %338 to ptr
  %340 = load i64, ptr %339, align 8
  %341 = lshr i64 %340, 4
  %342 = lshr i64 %340, 10
  %343 = and i64 %342, 4194303
  %344 = mul i64 %343, %18
  %345 = getelementptr i64, ptr %16, i64 %344
  %346 = getelementptr i64, ptr %345, i64 %336
  %347 = load i64, ptr %346, align 8
  %348 = getelementptr i16, ptr %6, i64 %324
  %349 = load i16, ptr %348, align 2
  %350 = zext i16 %349 to i64
  %351 = and i64 %341, 63
  %352 = shl i64 %350, %351
  %353 = xor i64 %352, %347
  store i64 %353, ptr %346, align 8
  %354 = icmp eq i64 %134, %325
  br i1 %354, label %115, label %323
355:
  %356 = phi i64 [ %120, %119 ], [ %358, %122 ]
  %357 = phi i64 [ %117, %119 ], [ %359, %122 ]
  %358 = add nsw i64 %356, -1
  %359 = add nsw i64 %357, -1
  br i1 %46, label %122, label %360
360:
  %361 = mul i64 %357, %18
  %362 = getelementptr i64, ptr %16, i64 %361
  %363 = shl nsw i64 %357, 3
  %364 = add i64 %121, %363
  br label %365
365:
  %366 = phi i64 [ 0, %360 ], [ %373, %365 ]
  %367 = phi i64 [ %25, %360 ], [ %369, %365 ]
  %368 = phi i64 [ 0, %360 ], [ %370, %365 ]
  %369 = add nsw i64 %367, -1
  %370 = add nuw nsw i64 %368, 1
  %371 = getelementptr i64, ptr %362, i64 %368
  %372 = load i64, ptr %371, align 8
  %373 = xor i64 %372, %366
  store i64 0, ptr %371, align 8
  %374 = mul nsw i64 %368, %270
  %375 = add i64 %364, %374
  %376 = inttoptr i64 %375 to ptr
  store i64 %373, ptr %376, align 1
  %377 = icmp sgt i64 %367, 1
  br i1 %377, label %365, label %122
378:
  ret i64 0
}
define noundef i64 @unpack(i64 %0, i64 %1, i64 %2, ptr %3, i64 %4, ptr %5, i64 %6, i64 %7) nounwind {
  %9 = inttoptr i64 %0 to ptr
  %10 = load i64, ptr %9, align 8
  %11 = icmp sgt i64 %4, 0
  br i1 %11, label %12, label %237
12:
  %13 = ptrtoint ptr %5 to i64
  %14 = shl nsw i64 %7, 3
  %15 = icmp slt i64 %7, 4
  %16 = and i64 %7, 2
  %17 = icmp eq i64 %16, 0
  %18 = and i64 %7, 1
  %19 = icmp eq i64 %18, 0
  %20 = add i64 %0, 16
  %21 = icmp slt i64 %7, 1
  %22 = ptrtoint ptr %3 to i64
  br label %23
23:
  %24 = phi i64 [ 0, %12 ], [ %149, %148 ]
  %25 = mul nsw i64 %24, %14
  %26 = add nsw i64 %25, %13
  %27 = icmp slt i64 %24, 0
  %28 = select i1 %27, i64 %4, i64 0
  %29 = getelementptr i64, ptr %3, i64 %24
  %30 = getelementptr i64, ptr %29, i64 %28
  %31 = load i64, ptr %30, align 8
  %32 = icmp slt i64 %31, %2
  br i1 %32, label %66, label %33
33:
  %34 = mul nsw i64 %31, %14
  %35 = add nsw i64 %34, %1
  br i1 %15, label %47, label %36
36:
  %37 = phi i64 [ %45, %36 ], [ 4, %33 ]
  %38 = phi i64 [ %37, %36 ], [ 0, %33 ]
  %39 = shl nsw i64 %38, 3
  %40 = add nsw i64 %39, %35
  %41 = add nsw i64 %39, %26
  %42 = inttoptr i64 %40 to ptr
  %43 = load <4 x i64>, ptr %42, align 8
  %44 = inttoptr i64 %41 to ptr
  store <4 x i64> %43, ptr %44, align 8
  %45 = add nuw nsw i64 %37, 4
  %46 = icmp sgt i64 %45, %7
  br i1 %46, label %47, label %36
47:
  %48 = phi i64 [ 0, %33 ], [ %37, %36 ]
  br i1 %17, label %57, label %49
49:
  %50 = shl nsw i64 %48, 3
  %51 = add nsw i64 %50, %35
  %52 = add nsw i64 %50, %26
  %53 = inttoptr i64 %51 to ptr
  %54 = load <2 x i64>, ptr %53, align 8
  %55 = inttoptr i64 %52 to ptr
  store <2 x i64> %54, ptr %55, align 8
  %56 = or disjoint i64 %48, 2
  br label %57
57:
  %58 = phi i64 [ %56, %49 ], [ %48, %47 ]
  br i1 %19, label %151, label %59
59:
  %60 = shl i64 %58, 3
  %61 = add i64 %60, %35
  %62 = inttoptr i64 %61 to ptr
  %63 = load i64, ptr %62, align 8
  %64 = add i64 %60, %26
  %65 = inttoptr i64 %64 to ptr
  store i64 %63, ptr %65, align 8
  br label %151
66:
  %67 = ashr i64 %31, %10
  %68 = add nsw i64 %24, 64
  %69 = tail call i64 @llvm.smin.i64(i64 %4, i64 %68)
  %70 = add nsw i64 %24, 1
  %71 = tail call i64 @llvm.smax.i64(i64 %69, i64 %70)
  %72 = add nsw i64 %71, -1
  br label %73
73:
  %74 = phi i64 [ %24, %66 ], [ %75, %77 ]
  %75 = add nsw i64 %74, 1
  %76 = icmp slt i64 %75, %69
  br i1 %76, label %77, label %85
77:
  %78 = icmp slt i64 %74, -1
  %79 = select i1 %78, i64 %4, i64 0
  %80 = getelementptr i64, ptr %3, i64 %75
  %81 = getelementptr i64, ptr %80, i64 %79
  %82 = load i64, ptr %81, align 8
  %83 = ashr i64 %82, %10
  %84 = icmp eq i64 %83, %67
  br i1 %84, label %73, label %85
85:
  %86 = phi i64 [ %72, %73 ], [ %74, %77 ]
  %87 = phi i64 [ %71, %73 ], [ %75, %77 ]
  %88 = shl i64 %67, %10
  %89 = load i64, ptr %9, align 8
  %90 = ashr i64 %88, %89
  %91 = shl i64 %90, 3
  %92 = add i64 %20, %91
  %93 = inttoptr i64 %92 to ptr
  %94 = load i64, ptr %93, align 8
  %95 = add i64 %94, 8
  %96 = inttoptr i64 %95 to ptr
  %97 = load i64, ptr %96, align 8
  %98 = shl nsw i64 -1, %89
  %99 = xor i64 %98, -1
  %100 = and i64 %88, %99
  %101 = inttoptr i64 %94 to ptr
  %102 = load i64, ptr %101, align 8
  %103 = sub i64 %100, %88
  %104 = mul i64 %103, %102
  %105 = add i64 %97, %94
  %106 = add i64 %105, %104
  br i1 %21, label %109, label %107
107:
  %108 = add i64 %94, 16
  br label %153
109:
  %110 = sub i64 %86, %24
  %111 = icmp slt i64 %110, 1
  br i1 %111, label %142, label %185
112:
  %113 = phi i64 [ %121, %112 ], [ 4, %185 ]
  %114 = phi i64 [ %113, %112 ], [ 0, %185 ]
  %115 = shl nsw i64 %114, 3
  %116 = add nsw i64 %115, %26
  %117 = add nsw i64 %115, %189
  %118 = inttoptr i64 %116 to ptr
  %119 = load <4 x i64>, ptr %118, align 8
  %120 = inttoptr i64 %117 to ptr
  store <4 x i64> %119, ptr %120, align 8
  %121 = add nuw nsw i64 %113, 4
  %122 = icmp sgt i64 %121, %7
  br i1 %122, label %123, label %112
123:
  %124 = phi i64 [ 0, %185 ], [ %113, %112 ]
  br i1 %17, label %133, label %125
125:
  %126 = shl nsw i64 %124, 3
  %127 = add nsw i64 %126, %26
  %128 = add nsw i64 %126, %189
  %129 = inttoptr i64 %127 to ptr
  %130 = load <2 x i64>, ptr %129, align 8
  %131 = inttoptr i64 %128 to ptr
  store <2 x i64> %130, ptr %131, align 8
  %132 = or disjoint i64 %124, 2
  br label %133
133:
  %134 = phi i64 [ %132, %125 ], [ %124, %123 ]
  br i1 %19, label %190, label %135
135:
  %136 = shl i64 %134, 3
  %137 = add i64 %136, %26
  %138 = inttoptr i64 %137 to ptr
  %139 = load i64, ptr %138, align 8
  %140 = add i64 %136, %189
  %141 = inttoptr i64 %140 to ptr
  store i64 %139, ptr %141, align 8
  br label %190
142:
  br i1 %21, label %148, label %143
143:
  %144 = add i64 %94, 16
  %145 = icmp sgt i64 %110, 0
  br label %192
146:
  %147 = icmp eq i64 %7, %194
  br i1 %147, label %148, label %192
148:
  %149 = phi i64 [ %152, %151 ], [ %87, %142 ], [ %87, %146 ]
  %150 = icmp slt i64 %149, %4
  br i1 %150, label %23, label %237
151:
  %152 = add nsw i64 %24, 1
  br label %148
153:
  %154 = phi i64 [ 0, %107 ], [ %155, %153 ]
  %155 = add nuw nsw i64 %154, 1
  %156 = shl i64 %154, 3
  %157 = add i64 %108, %156
  %158 = inttoptr i64 %157 to ptr
  %159 = load i64, ptr %158, align 8
  %160 = ashr i64 %159, 29
  %161 = and i64 %160, -8
  %162 = add nsw i64 %161, %94
  %163 = load i64, ptr %30, align 8
  %164 = mul nsw i64 %163, %102
  %165 = add nsw i64 %164, %106
  %166 = lshr i64 %159, 7
  %167 = and i64 %166, 33554431
  %168 = add nsw i64 %165, %167
  %169 = inttoptr i64 %168 to ptr
  %170 = load i64, ptr %169, align 1
  %171 = lshr i64 %159, 4
  %172 = and i64 %171, 7
  %173 = ashr i64 %170, %172
  %174 = and i64 %159, 15
  %175 = shl nsw i64 -1, %174
  %176 = xor i64 %175, -1
  %177 = and i64 %173, %176
  %178 = shl nuw nsw i64 %177, 3
  %179 = add i64 %162, %178
  %180 = inttoptr i64 %179 to ptr
  %181 = load i64, ptr %180, align 8
  %182 = add i64 %156, %26
  %183 = inttoptr i64 %182 to ptr
  store i64 %181, ptr %183, align 8
  %184 = icmp eq i64 %7, %155
  br i1 %184, label %109, label %153
185:
  %186 = phi i64 [ %187, %190 ], [ 1, %109 ]
  %187 = add nuw i64 %186, 1
  %188 = mul nsw i64 %186, %14
  %189 = add nsw i64 %188, %26
  br i1 %15, label %123, label %112
190:
  %191 = icmp eq i64 %186, %110
  br i1 %191, label %142, label %185
192:
  %193 = phi i64 [ 0, %143 ], [ %194, %146 ]
  %194 = add nuw nsw i64 %193, 1
  %195 = shl i64 %193, 3
  %196 = add i64 %144, %195
  %197 = inttoptr i64 %196 to ptr
  %198 = load i64, ptr %197, align 8
  %199 = and i64 %198, 15
  %200 = shl nsw i64 -1, %199
  %201 = xor i64 %200, -1
  %202 = ashr i64 %198, 29
  %203 = and i64 %202, -8
  %204 = add nsw i64 %203, %94
  %205 = lshr i64 %198, 7
  %206 = and i64 %205, 33554431
  %207 = add nsw i64 %206, %106
  %208 = icmp ne i64 %199, 0
  %209 = and i1 %145, %208
  br i1 %209, label %210, label %146
210:
  %211 = lshr i64 %198, 4
  %212 = and i64 %211, 7
  br label %213
213:
  %214 = phi i64 [ 1, %210 ], [ %215, %213 ]
  %215 = add nuw i64 %214, 1
  %216 = add i64 %214, %24
  %217 = shl i64 %216, 3
  %218 = add i64 %217, %22
  %219 = inttoptr i64 %218 to ptr
  %220 = load i64, ptr %219, align 8
  %221 = mul nsw i64 %220, %102
  %222 = add nsw i64 %207, %221
  %223 = inttoptr i64 %222 to ptr
  %224 = load i64, ptr %223, align 1
  %225 = mul nsw i64 %214, %7
  %226 = add nsw i64 %225, %193
  %227 = ashr i64 %224, %212
  %228 = and i64 %227, %201
  %229 = shl nuw nsw i64 %228, 3
  %230 = add i64 %204, %229
  %231 = inttoptr i64 %230 to ptr
  %232 = load i64, ptr %231, align 8
  %233 = shl i64 %226, 3
  %234 = add i64 %233, %26
  %235 = inttoptr i64 %234 to ptr
  store i64 %232, ptr %235, align 8
  %236 = icmp eq i64 %214, %110
  br i1 %236, label %146, label %213
237:
  ret i64 0
}
declare i64 @llvm.smin.i64(i64, i64)
declare i64 @llvm.smax.i64(i64, i64)
declare void @llvm.memset.p0.i64(ptr writeonly, i8, i64, i1 immarg)
