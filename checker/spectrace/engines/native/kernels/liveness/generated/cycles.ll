; made from d7a9471056a10c79d72e436b66ae72b69ea2b6ac5472ff0d924e7d5ed3aaba18
; by Numba 0.68.1, llvmlite 0.50.0, Python 3.11; python tests/generate_kernels.py writes it again
define internal fastcc void @0(ptr %0) nounwind {
  %2 = icmp eq ptr %0, null
  br i1 %2, label %3, label %4
3:
  ret void
4:
  %5 = atomicrmw add ptr %0, i64 1 monotonic, align 8
  br label %3
}
define internal fastcc void @1(ptr %0) nounwind {
  %2 = icmp eq ptr %0, null
  br i1 %2, label %3, label %4
3:
  ret void
4:
  fence release
  %5 = atomicrmw sub ptr %0, i64 1 monotonic, align 8
  %6 = icmp eq i64 %5, 1
  br i1 %6, label %7, label %3
7:
  fence acquire
  br label %3
}
define i64 @components(ptr readonly %0, i64 %1, ptr readonly %2, i64 %3, ptr readonly %4, i64 %5, ptr readonly %6, i64 %7, i64 %8, ptr readonly %9, i64 %10, ptr %11, i64 %12, ptr %13, i64 %14, ptr writeonly %15, i64 %16, ptr %17, i64 %18, ptr %19, i64 %20, ptr %21, i64 %22, ptr %23, i64 %24, i64 %25, ptr readonly %26, i64 %27) nounwind {
  %29 = trunc i64 %25 to i32
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  %30 = icmp sgt i64 %27, 0
  br i1 %30, label %317, label %304
31:
  store i64 0, ptr %15, align 8
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  %32 = icmp eq i64 %8, 0
  %33 = icmp eq i64 %8, 1
  %34 = icmp eq i64 %5, 0
  br label %329
35:
  store i32 %338, ptr %19, align 4
  %36 = trunc i64 %331 to i32
  store i32 %36, ptr %21, align 4
  br i1 %32, label %359, label %347
37:
  %38 = phi i64 [ %314, %312 ], [ %367, %366 ]
  %39 = phi i64 [ %315, %312 ], [ %368, %366 ]
  %40 = phi i64 [ %313, %312 ], [ %371, %366 ]
  %41 = add nsw i64 %38, -1
  %42 = icmp slt i64 %38, 1
  %43 = select i1 %42, i64 %20, i64 0
  %44 = getelementptr i32, ptr %19, i64 %41
  %45 = getelementptr i32, ptr %44, i64 %43
  %46 = load i32, ptr %45, align 4
  %47 = sext i32 %46 to i64
  %48 = select i1 %42, i64 %24, i64 0
  %49 = getelementptr i64, ptr %23, i64 %41
  %50 = getelementptr i64, ptr %49, i64 %48
  %51 = load i64, ptr %50, align 8
  br i1 %33, label %53, label %52
52:
  br i1 %32, label %59, label %373
53:
  %54 = phi i64 [ 0, %37 ], [ %383, %373 ]
  %55 = phi i64 [ %47, %37 ], [ %381, %373 ]
  %56 = freeze i64 %55
  %57 = icmp slt i64 %56, -1
  %58 = select i1 %57, i64 %1, i64 0
  br label %59
59:
  %60 = phi i64 [ 0, %52 ], [ %56, %53 ]
  %61 = phi i64 [ 0, %52 ], [ %54, %53 ]
  %62 = phi i64 [ 0, %52 ], [ %58, %53 ]
  %63 = getelementptr i64, ptr %0, i64 %60
  %64 = getelementptr i8, ptr %63, i64 8
  %65 = getelementptr i64, ptr %64, i64 %62
  %66 = load i64, ptr %65, align 8
  %67 = icmp slt i64 %51, %66
  br i1 %67, label %68, label %135
68:
  %69 = getelementptr i32, ptr %6, i64 %61
  %70 = getelementptr i32, ptr %11, i64 %47
  %71 = icmp slt i64 %61, 0
  %72 = select i1 %71, i64 %8, i64 0
  %73 = getelementptr i32, ptr %69, i64 %72
  %74 = icmp slt i32 %46, 0
  %75 = select i1 %74, i64 %12, i64 0
  %76 = getelementptr i32, ptr %70, i64 %75
  br label %77
77:
  %78 = phi i64 [ %132, %131 ], [ %51, %68 ]
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  %79 = icmp slt i64 %78, 0
  %80 = select i1 %79, i64 %3, i64 0
  %81 = getelementptr i32, ptr %2, i64 %78
  %82 = getelementptr i32, ptr %81, i64 %80
  %83 = load i32, ptr %82, align 4
  %84 = sext i32 %83 to i64
  %85 = icmp slt i32 %83, 0
  %86 = select i1 %33, i1 true, i1 %85
  br i1 %86, label %87, label %88
87:
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  br label %384
88:
  %89 = mul nsw i64 %8, %84
  %90 = select i1 %79, i64 %5, i64 0
  %91 = getelementptr i32, ptr %4, i64 %78
  %92 = getelementptr i32, ptr %91, i64 %90
  %93 = load i32, ptr %92, align 4
  tail call fastcc void @1(ptr null)
  %94 = sext i32 %93 to i64
  %95 = icmp slt i32 %93, 0
  %96 = select i1 %95, i64 %7, i64 0
  %97 = add i64 %96, %94
  %98 = mul i64 %97, %8
  %99 = getelementptr i32, ptr %73, i64 %98
  %100 = load i32, ptr %99, align 4
  tail call fastcc void @1(ptr null)
  %101 = sext i32 %100 to i64
  %102 = add nsw i64 %89, %101
  br label %384
103:
  %104 = getelementptr i32, ptr %9, i64 %385
  %105 = load i32, ptr %104, align 4
  %106 = icmp eq i32 %105, %29
  br i1 %106, label %107, label %131
107:
  %108 = getelementptr i32, ptr %11, i64 %385
  %109 = load i32, ptr %108, align 4
  %110 = icmp eq i32 %109, 0
  br i1 %110, label %111, label %127
111:
  %112 = getelementptr i32, ptr %11, i64 %385
  %113 = icmp sgt i64 %38, 0
  %114 = select i1 %113, i64 0, i64 %24
  %115 = getelementptr i64, ptr %23, i64 %38
  %116 = getelementptr i8, ptr %115, i64 -8
  %117 = getelementptr i64, ptr %116, i64 %114
  store i64 %78, ptr %117, align 8
  %118 = icmp slt i64 %38, 0
  %119 = select i1 %118, i64 %20, i64 0
  %120 = getelementptr i32, ptr %19, i64 %38
  %121 = getelementptr i32, ptr %120, i64 %119
  %122 = trunc i64 %385 to i32
  store i32 %122, ptr %121, align 4
  %123 = select i1 %118, i64 %22, i64 0
  %124 = getelementptr i32, ptr %21, i64 %38
  %125 = getelementptr i32, ptr %124, i64 %123
  %126 = trunc i64 %40 to i32
  store i32 %126, ptr %125, align 4
  br i1 %32, label %399, label %387
127:
  %128 = load i32, ptr %76, align 4
  %129 = icmp slt i32 %109, %128
  br i1 %129, label %130, label %131
130:
  store i32 %109, ptr %76, align 4
  br label %131
131:
  %132 = add nsw i64 %78, 1
  %133 = load i64, ptr %65, align 8
  %134 = icmp slt i64 %132, %133
  br i1 %134, label %77, label %135
135:
  %136 = icmp slt i32 %46, 0
  %137 = select i1 %136, i64 %12, i64 0
  %138 = getelementptr i32, ptr %11, i64 %137
  %139 = getelementptr i32, ptr %138, i64 %47
  %140 = load i32, ptr %139, align 4
  %141 = icmp sgt i64 %38, 0
  %142 = select i1 %141, i64 0, i64 %22
  %143 = getelementptr i32, ptr %21, i64 %41
  %144 = getelementptr i32, ptr %143, i64 %142
  %145 = load i32, ptr %144, align 4
  %146 = icmp eq i32 %140, %145
  br i1 %146, label %153, label %147
147:
  %148 = icmp slt i64 %39, 0
  %149 = select i1 %148, i64 %18, i64 0
  %150 = getelementptr i32, ptr %17, i64 %39
  %151 = getelementptr i32, ptr %150, i64 %149
  store i32 %46, ptr %151, align 4
  %152 = add nsw i64 %39, 1
  br label %312
153:
  %154 = icmp slt i64 %370, 0
  %155 = select i1 %154, i64 %14, i64 0
  %156 = getelementptr i32, ptr %13, i64 %370
  %157 = getelementptr i32, ptr %156, i64 %155
  store i32 %46, ptr %157, align 4
  %158 = add nsw i64 %370, 1
  %159 = icmp eq i64 %39, 0
  br i1 %159, label %203, label %160
160:
  %161 = icmp sgt i64 %39, 0
  %162 = select i1 %161, i64 0, i64 %18
  %163 = getelementptr i32, ptr %17, i64 %39
  %164 = getelementptr i8, ptr %163, i64 -4
  %165 = getelementptr i32, ptr %164, i64 %162
  %166 = load i32, ptr %165, align 4
  %167 = sext i32 %166 to i64
  %168 = icmp slt i32 %166, 0
  %169 = select i1 %168, i64 %12, i64 0
  %170 = getelementptr i32, ptr %11, i64 %169
  %171 = getelementptr i32, ptr %170, i64 %167
  %172 = load i32, ptr %171, align 4
  %173 = icmp sgt i32 %140, %172
  br i1 %173, label %203, label %174
174:
  %175 = phi i64 [ %177, %189 ], [ %39, %160 ]
  %176 = phi i64 [ %187, %189 ], [ %158, %160 ]
  %177 = add nsw i64 %175, -1
  %178 = icmp sgt i64 %175, 0
  %179 = select i1 %178, i64 0, i64 %18
  %180 = getelementptr i32, ptr %17, i64 %177
  %181 = getelementptr i32, ptr %180, i64 %179
  %182 = load i32, ptr %181, align 4
  %183 = icmp slt i64 %176, 0
  %184 = select i1 %183, i64 %14, i64 0
  %185 = getelementptr i32, ptr %13, i64 %176
  %186 = getelementptr i32, ptr %185, i64 %184
  store i32 %182, ptr %186, align 4
  %187 = add nsw i64 %176, 1
  %188 = icmp eq i64 %177, 0
  br i1 %188, label %203, label %189
189:
  %190 = icmp slt i64 %175, 2
  %191 = select i1 %190, i64 %18, i64 0
  %192 = getelementptr i32, ptr %17, i64 %175
  %193 = getelementptr i8, ptr %192, i64 -8
  %194 = getelementptr i32, ptr %193, i64 %191
  %195 = load i32, ptr %194, align 4
  %196 = sext i32 %195 to i64
  %197 = icmp slt i32 %195, 0
  %198 = select i1 %197, i64 %12, i64 0
  %199 = getelementptr i32, ptr %11, i64 %198
  %200 = getelementptr i32, ptr %199, i64 %196
  %201 = load i32, ptr %200, align 4
  %202 = icmp sgt i32 %140, %201
  br i1 %202, label %203, label %174
203:
  %204 = phi i64 [ %39, %160 ], [ 0, %153 ], [ %177, %189 ], [ 0, %174 ]
  %205 = phi i64 [ %158, %160 ], [ %158, %153 ], [ %187, %174 ], [ %187, %189 ]
  %206 = sub i64 %205, %370
  %207 = icmp slt i64 %206, 1
  br i1 %207, label %208, label %211
208:
  %209 = sub nsw i64 %40, %206
  %210 = add nsw i64 %372, -1
  br label %289
211:
  %212 = trunc i64 %372 to i32
  br label %409
213:
  %214 = sub nsw i64 %40, %206
  %215 = add nsw i64 %372, -1
  %216 = icmp eq i64 %206, 1
  br i1 %216, label %217, label %289
217:
  br i1 %34, label %298, label %218
218:
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  br i1 %32, label %254, label %236
219:
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  br label %284
220:
  %221 = mul nsw i64 %8, %281
  %222 = select i1 %276, i64 %5, i64 0
  %223 = getelementptr i32, ptr %4, i64 %273
  %224 = getelementptr i32, ptr %223, i64 %222
  %225 = load i32, ptr %224, align 4
  tail call fastcc void @1(ptr null)
  %226 = sext i32 %225 to i64
  %227 = icmp slt i32 %225, 0
  %228 = select i1 %227, i64 %7, i64 0
  %229 = add i64 %228, %226
  %230 = mul i64 %229, %8
  %231 = getelementptr i32, ptr %269, i64 %230
  %232 = load i32, ptr %231, align 4
  tail call fastcc void @1(ptr null)
  %233 = sext i32 %232 to i64
  %234 = add nsw i64 %221, %233
  br label %284
235:
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  br i1 %287, label %289, label %298
236:
  %237 = sdiv i64 %47, %8
  %238 = srem i64 %47, %8
  %239 = xor i64 %238, %8
  %240 = icmp slt i64 %239, 0
  %241 = icmp ne i64 %238, 0
  %242 = and i1 %241, %240
  %243 = sext i1 %242 to i64
  %244 = add nsw i64 %237, %243
  %245 = freeze i64 %244
  %246 = select i1 %242, i64 %8, i64 0
  %247 = add i64 %246, %238
  %248 = icmp slt i64 %245, 0
  %249 = select i1 %248, i64 %1, i64 0
  %250 = getelementptr i64, ptr %0, i64 %245
  %251 = getelementptr i64, ptr %250, i64 %249
  %252 = icmp slt i64 %245, -1
  %253 = select i1 %252, i64 %1, i64 0
  br label %254
254:
  %255 = phi ptr [ %251, %236 ], [ %0, %218 ]
  %256 = phi ptr [ %250, %236 ], [ %0, %218 ]
  %257 = phi i64 [ %247, %236 ], [ 0, %218 ]
  %258 = phi i64 [ %253, %236 ], [ 0, %218 ]
  %259 = load i64, ptr %255, align 8
  %260 = getelementptr i8, ptr %256, i64 8
  %261 = getelementptr i64, ptr %260, i64 %258
  %262 = load i64, ptr %261, align 8
  tail call fastcc void @1(ptr null)
  %263 = sub i64 %262, %259
  %264 = icmp slt i64 %263, 1
  br i1 %264, label %297, label %265
265:
  %266 = getelementptr i32, ptr %6, i64 %257
  %267 = icmp slt i64 %257, 0
  %268 = select i1 %267, i64 %8, i64 0
  %269 = getelementptr i32, ptr %266, i64 %268
  br label %270
270:
  %271 = phi i1 [ false, %265 ], [ %287, %284 ]
  %272 = phi i64 [ %263, %265 ], [ %274, %284 ]
  %273 = phi i64 [ %259, %265 ], [ %275, %284 ]
  %274 = add nsw i64 %272, -1
  %275 = add i64 %273, 1
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  %276 = icmp slt i64 %273, 0
  %277 = select i1 %276, i64 %3, i64 0
  %278 = getelementptr i32, ptr %2, i64 %273
  %279 = getelementptr i32, ptr %278, i64 %277
  %280 = load i32, ptr %279, align 4
  %281 = sext i32 %280 to i64
  %282 = icmp slt i32 %280, 0
  %283 = select i1 %33, i1 true, i1 %282
  br i1 %283, label %219, label %220
284:
  %285 = phi i64 [ %281, %219 ], [ %234, %220 ]
  %286 = icmp eq i64 %285, %47
  %287 = or i1 %271, %286
  %288 = icmp samesign ugt i64 %272, 1
  br i1 %288, label %270, label %235
289:
  %290 = phi i64 [ %210, %208 ], [ %215, %235 ], [ %215, %213 ]
  %291 = phi i64 [ %209, %208 ], [ %214, %235 ], [ %214, %213 ]
  %292 = add nsw i64 %369, 1
  %293 = icmp slt i64 %369, -1
  %294 = select i1 %293, i64 %16, i64 0
  %295 = getelementptr i64, ptr %15, i64 %292
  %296 = getelementptr i64, ptr %295, i64 %294
  store i64 %205, ptr %296, align 8
  br label %298
297:
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  br label %298
298:
  %299 = phi i64 [ %290, %289 ], [ %215, %235 ], [ %215, %217 ], [ %215, %297 ]
  %300 = phi i64 [ %291, %289 ], [ %214, %235 ], [ %214, %217 ], [ %214, %297 ]
  %301 = phi i64 [ %292, %289 ], [ %369, %235 ], [ %369, %217 ], [ %369, %297 ]
  %302 = phi i64 [ %205, %289 ], [ %370, %235 ], [ %370, %217 ], [ %370, %297 ]
  %303 = icmp eq i64 %41, 0
  br i1 %303, label %305, label %366
304:
  store i64 0, ptr %15, align 8
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  br label %425
305:
  %306 = phi i64 [ %334, %329 ], [ %315, %312 ], [ %204, %298 ]
  %307 = phi i64 [ %333, %329 ], [ %369, %312 ], [ %301, %298 ]
  %308 = phi i64 [ %332, %329 ], [ %370, %312 ], [ %302, %298 ]
  %309 = phi i64 [ %331, %329 ], [ %313, %312 ], [ %300, %298 ]
  %310 = phi i64 [ %330, %329 ], [ %372, %312 ], [ %299, %298 ]
  %311 = icmp eq i64 %339, %27
  br i1 %311, label %425, label %329
312:
  %313 = phi i64 [ %40, %147 ], [ %407, %399 ]
  %314 = phi i64 [ %41, %147 ], [ %408, %399 ]
  %315 = phi i64 [ %152, %147 ], [ %39, %399 ]
  %316 = icmp eq i64 %314, 0
  br i1 %316, label %305, label %37
317:
  %318 = phi i64 [ %322, %317 ], [ 0, %28 ]
  %319 = shl i64 %318, 2
  %320 = getelementptr i8, ptr %26, i64 %319
  %321 = load i32, ptr %320, align 4
  %322 = add nuw nsw i64 %318, 1
  %323 = sext i32 %321 to i64
  %324 = icmp slt i32 %321, 0
  %325 = select i1 %324, i64 %12, i64 0
  %326 = getelementptr i32, ptr %11, i64 %323
  %327 = getelementptr i32, ptr %326, i64 %325
  store i32 0, ptr %327, align 4
  %328 = icmp eq i64 %322, %27
  br i1 %328, label %31, label %317
329:
  %330 = phi i64 [ %10, %31 ], [ %310, %305 ]
  %331 = phi i64 [ 1, %31 ], [ %309, %305 ]
  %332 = phi i64 [ 0, %31 ], [ %308, %305 ]
  %333 = phi i64 [ 0, %31 ], [ %307, %305 ]
  %334 = phi i64 [ 0, %31 ], [ %306, %305 ]
  %335 = phi i64 [ 0, %31 ], [ %339, %305 ]
  %336 = shl i64 %335, 2
  %337 = getelementptr i8, ptr %26, i64 %336
  %338 = load i32, ptr %337, align 4
  %339 = add nuw nsw i64 %335, 1
  %340 = sext i32 %338 to i64
  %341 = icmp slt i32 %338, 0
  %342 = select i1 %341, i64 %12, i64 0
  %343 = getelementptr i32, ptr %11, i64 %342
  %344 = getelementptr i32, ptr %343, i64 %340
  %345 = load i32, ptr %344, align 4
  %346 = icmp eq i32 %345, 0
  br i1 %346, label %35, label %305
347:
  %348 = sdiv i64 %340, %8
  %349 = srem i64 %340, %8
  %350 = xor i64 %349, %8
  %351 = icmp slt i64 %350, 0
  %352 = icmp ne i64 %349, 0
  %353 = and i1 %352, %351
  %354 = sext i1 %353 to i64
  %355 = add nsw i64 %348, %354
  %356 = freeze i64 %355
  %357 = icmp slt i64 %356, 0
  %358 = select i1 %357, i64 %1, i64 0
  br label %359
359:
  %360 = phi i64 [ 0, %35 ], [ %356, %347 ]
  %361 = phi i64 [ 0, %35 ], [ %358, %347 ]
  %362 = getelementptr i64, ptr %0, i64 %360
  %363 = getelementptr i64, ptr %362, i64 %361
  %364 = load i64, ptr %363, align 8
  store i64 %364, ptr %23, align 8
  store i32 %36, ptr %344, align 4
  %365 = add nsw i64 %331, 1
  br label %366
366:
  %367 = phi i64 [ 1, %359 ], [ %41, %298 ]
  %368 = phi i64 [ %334, %359 ], [ %204, %298 ]
  %369 = phi i64 [ %333, %359 ], [ %301, %298 ]
  %370 = phi i64 [ %332, %359 ], [ %302, %298 ]
  %371 = phi i64 [ %365, %359 ], [ %300, %298 ]
  %372 = phi i64 [ %330, %359 ], [ %299, %298 ]
  br label %37
373:
  %374 = sdiv i64 %47, %8
  %375 = srem i64 %47, %8
  %376 = xor i64 %375, %8
  %377 = icmp slt i64 %376, 0
  %378 = icmp ne i64 %375, 0
  %379 = and i1 %378, %377
  %380 = sext i1 %379 to i64
  %381 = add nsw i64 %374, %380
  %382 = select i1 %379, i64 %8, i64 0
  %383 = add i64 %382, %375
  br label %53
384:
  %385 = phi i64 [ %84, %87 ], [ %102, %88 ]
  %386 = icmp sgt i64 %385, -1
  br i1 %386, label %103, label %131
387:
  %388 = sdiv i64 %385, %8
  %389 = srem i64 %385, %8
  %390 = xor i64 %389, %8
  %391 = icmp slt i64 %390, 0
  %392 = icmp ne i64 %389, 0
  %393 = and i1 %392, %391
  %394 = sext i1 %393 to i64
  %395 = add nsw i64 %388, %394
  %396 = freeze i64 %395
  %397 = icmp slt i64 %396, 0
  %398 = select i1 %397, i64 %1, i64 0
  br label %399
399:
  %400 = phi i64 [ 0, %111 ], [ %396, %387 ]
  %401 = phi i64 [ 0, %111 ], [ %398, %387 ]
  %402 = getelementptr i64, ptr %0, i64 %400
  %403 = getelementptr i64, ptr %402, i64 %401
  %404 = load i64, ptr %403, align 8
  %405 = select i1 %118, i64 %24, i64 0
  %406 = getelementptr i64, ptr %115, i64 %405
  store i64 %404, ptr %406, align 8
  store i32 %126, ptr %112, align 4
  %407 = add nsw i64 %40, 1
  %408 = add nsw i64 %38, 1
  br label %312
409:
  %410 = phi i64 [ %206, %211 ], [ %412, %409 ]
  %411 = phi i64 [ %370, %211 ], [ %413, %409 ]
  %412 = add nsw i64 %410, -1
  %413 = add i64 %411, 1
  %414 = icmp slt i64 %411, 0
  %415 = select i1 %414, i64 %14, i64 0
  %416 = getelementptr i32, ptr %13, i64 %411
  %417 = getelementptr i32, ptr %416, i64 %415
  %418 = load i32, ptr %417, align 4
  %419 = sext i32 %418 to i64
  %420 = icmp slt i32 %418, 0
  %421 = select i1 %420, i64 %12, i64 0
  %422 = getelementptr i32, ptr %11, i64 %421
  %423 = getelementptr i32, ptr %422, i64 %419
  store i32 %212, ptr %423, align 4
  %424 = icmp samesign ugt i64 %410, 1
  br i1 %424, label %409, label %213
425:
  %426 = phi i64 [ 0, %304 ], [ %307, %305 ]
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  ret i64 %426
}
define internal fastcc void @2(ptr noalias nonnull writeonly %0, ptr noalias nonnull writeonly %1, ptr readonly %2, i64 %3, ptr readonly %4, i64 %5, ptr readonly %6, i64 %7, ptr readonly %8, i64 %9, i64 %10, ptr %11, i64 %12, ptr readonly %13, i64 %14, ptr readonly %15, i64 %16, ptr readonly %17, i64 %18, ptr readonly %19, i64 %20, ptr readonly %21, ptr readonly %22, ptr %23, i64 %24, i64 %25, ptr %26, i64 %27, i64 %28, ptr %29, i64 %30, i64 %31, ptr readonly %32, i64 %33, i64 %34, ptr readonly %35, i64 %36, i64 %37, i64 %38, ptr %39, i64 %40, i64 %41, ptr %42, i64 %43, i64 %44, ptr %45, i64 %46, ptr %47, i64 %48, ptr %49, i64 %50, i64 %51, i32 %52, ptr writeonly %53, i64 %54, ptr %55) nounwind {
  %57 = alloca i64, align 8
  %58 = alloca i64, align 8
  %59 = alloca i64, align 8
  %60 = alloca i64, align 8
  %61 = alloca i64, align 8
  %62 = alloca i64, align 8
  %63 = alloca i64, align 8
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  %64 = load i64, ptr %55, align 8
  %65 = sub i64 %51, %64
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  %66 = icmp slt i64 %65, 1
  br i1 %66, label %1237, label %67
67:
  %68 = getelementptr i8, ptr %55, i64 40
  %69 = icmp sgt i64 %41, 1
  %70 = icmp slt i64 %48, 1
  %71 = icmp slt i64 %34, 0
  %72 = select i1 %71, i64 %48, i64 0
  %73 = add i64 %72, %34
  %74 = icmp slt i64 %73, 0
  %75 = icmp slt i64 %73, %48
  %76 = getelementptr i32, ptr %47, i64 %48
  %77 = shl i64 %48, 3
  %78 = getelementptr i8, ptr %47, i64 %77
  %79 = icmp sgt i64 %30, 0
  %80 = getelementptr i8, ptr %39, i64 %34
  %81 = select i1 %71, i64 %41, i64 0
  %82 = getelementptr i8, ptr %80, i64 %81
  %83 = icmp slt i64 %34, 1
  %84 = add i64 %81, %34
  %85 = getelementptr i8, ptr %39, i64 %84
  %86 = icmp eq i64 %10, 0
  %87 = icmp eq i64 %10, 1
  %88 = add nsw i64 %43, -1
  %89 = icmp slt i64 %30, 1
  %90 = getelementptr i8, ptr %55, i64 56
  %91 = getelementptr i8, ptr %21, i64 8
  %92 = getelementptr i8, ptr %22, i64 24
  %93 = add nsw i64 %41, -1
  %94 = getelementptr i8, ptr %22, i64 48
  %95 = getelementptr i8, ptr %22, i64 16
  %96 = getelementptr i8, ptr %22, i64 8
  %97 = getelementptr i8, ptr %22, i64 56
  %98 = getelementptr i8, ptr %22, i64 64
  %99 = icmp ne i64 %28, 0
  %100 = getelementptr i8, ptr %55, i64 64
  %101 = getelementptr i8, ptr %55, i64 48
  %102 = getelementptr i8, ptr %55, i64 32
  br label %1241
103:
  tail call fastcc void @1(ptr null)
  br i1 %1297, label %104, label %1239
104:
  %105 = load i64, ptr %68, align 8
  %106 = add nsw i64 %105, 1
  store i64 %106, ptr %68, align 8
  tail call fastcc void @0(ptr null)
  tail call fastcc void @1(ptr null)
  br i1 %69, label %107, label %546
107:
  %108 = load i64, ptr %68, align 8
  store i64 0, ptr %63, align 8
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  br i1 %70, label %365, label %366
109:
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  br label %382
110:
  tail call fastcc void @1(ptr null)
  br i1 %83, label %111, label %395
111:
  %112 = load i32, ptr %1264, align 4
  %113 = sext i32 %112 to i64
  %114 = icmp slt i32 %112, 0
  %115 = select i1 %114, i64 %40, i64 0
  %116 = add i64 %115, %113
  %117 = mul i64 %116, %41
  %118 = getelementptr i8, ptr %85, i64 %117
  store i8 1, ptr %118, align 1
  %119 = load i32, ptr %1264, align 4
  tail call fastcc void @1(ptr null)
  store i32 %119, ptr %45, align 4
  %120 = icmp sgt i64 %362, 16
  %121 = icmp slt i64 %362, 1
  br label %122
122:
  %123 = phi i64 [ %30, %111 ], [ %317, %316 ]
  %124 = phi i64 [ 0, %111 ], [ %129, %316 ]
  %125 = phi i64 [ 1, %111 ], [ %318, %316 ]
  %126 = getelementptr i32, ptr %45, i64 %124
  %127 = load i32, ptr %126, align 4
  %128 = sext i32 %127 to i64
  %129 = add nuw nsw i64 %124, 1
  br i1 %86, label %430, label %408
130:
  %131 = getelementptr i32, ptr %11, i64 %498
  %132 = load i32, ptr %131, align 4
  %133 = load i32, ptr %445, align 4
  %134 = icmp eq i32 %132, %133
  br i1 %134, label %135, label %356
135:
  %136 = getelementptr i32, ptr %13, i64 %498
  %137 = load i32, ptr %136, align 4
  %138 = load i32, ptr %447, align 4
  %139 = icmp eq i32 %137, %138
  br i1 %139, label %140, label %356
140:
  %141 = select i1 %461, i64 %7, i64 0
  %142 = getelementptr i32, ptr %6, i64 %456
  %143 = getelementptr i32, ptr %142, i64 %141
  %144 = load i32, ptr %143, align 4
  %145 = mul i64 %498, %41
  %146 = getelementptr i8, ptr %39, i64 %145
  %147 = getelementptr i8, ptr %146, i64 %84
  %148 = load i8, ptr %147, align 1
  %149 = icmp eq i8 %148, 0
  br i1 %149, label %150, label %165
150:
  br i1 %83, label %158, label %151
151:
  %152 = sext i32 %144 to i64
  %153 = icmp slt i32 %144, 0
  %154 = select i1 %153, i64 %33, i64 0
  %155 = add i64 %154, %152
  %156 = mul i64 %155, %34
  %157 = getelementptr i32, ptr %32, i64 %156
  br label %500
158:
  store i8 1, ptr %147, align 1
  %159 = icmp slt i64 %453, 0
  %160 = select i1 %159, i64 %46, i64 0
  %161 = getelementptr i32, ptr %45, i64 %453
  %162 = getelementptr i32, ptr %161, i64 %160
  %163 = trunc i64 %498 to i32
  store i32 %163, ptr %162, align 4
  %164 = add nsw i64 %453, 1
  br label %356
165:
  %166 = icmp sgt i64 %454, %38
  br i1 %166, label %167, label %356
167:
  br i1 %83, label %175, label %168
168:
  %169 = sext i32 %144 to i64
  %170 = icmp slt i32 %144, 0
  %171 = select i1 %170, i64 %33, i64 0
  %172 = add i64 %171, %169
  %173 = mul i64 %172, %34
  %174 = getelementptr i32, ptr %32, i64 %173
  br label %513
175:
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  br i1 %120, label %176, label %177
176:
  tail call fastcc void @1(ptr null)
  br label %204
177:
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  br i1 %121, label %178, label %191
178:
  %179 = phi i64 [ 0, %177 ], [ %200, %191 ]
  tail call fastcc void @1(ptr null)
  %180 = mul i64 %179, -7046029254386353131
  %181 = lshr i64 %180, 40
  %182 = and i64 %181, %88
  %183 = mul i64 %182, %44
  %184 = getelementptr i64, ptr %42, i64 %183
  %185 = load i64, ptr %184, align 8
  %186 = icmp eq i64 %185, %108
  br i1 %186, label %187, label %202
187:
  %188 = getelementptr i8, ptr %184, i64 8
  %189 = load i64, ptr %188, align 8
  %190 = icmp eq i64 %189, %179
  store i64 %179, ptr %188, align 8
  tail call fastcc void @1(ptr null)
  br i1 %190, label %356, label %205
191:
  %192 = phi i64 [ %200, %191 ], [ 0, %177 ]
  %193 = phi i64 [ %197, %191 ], [ 0, %177 ]
  %194 = shl i64 %193, 2
  %195 = getelementptr i8, ptr %364, i64 %194
  %196 = load i32, ptr %195, align 4
  %197 = add nuw nsw i64 %193, 1
  %198 = sext i32 %196 to i64
  %199 = shl i64 %192, 4
  %200 = or i64 %199, %198
  %201 = icmp eq i64 %362, %197
  br i1 %201, label %178, label %191
202:
  store i64 %108, ptr %184, align 8
  %203 = getelementptr i8, ptr %184, i64 8
  store i64 %179, ptr %203, align 8
  br label %204
204:
  tail call fastcc void @1(ptr null)
  br label %205
205:
  store i64 0, ptr %63, align 8
  call fastcc void @6(ptr %63, ptr null, ptr %364, i64 %363, ptr null, ptr %76, i64 %48, ptr null, ptr %78, i64 %48)
  %206 = load i64, ptr %63, align 8
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  br i1 %79, label %207, label %313
207:
  %208 = icmp slt i64 %206, 1
  br label %248
209:
  %210 = phi i64 [ %224, %209 ], [ %250, %248 ]
  %211 = icmp slt i64 %210, 0
  %212 = select i1 %211, i64 %30, i64 0
  %213 = add i64 %212, %210
  %214 = mul i64 %213, %31
  %215 = getelementptr i64, ptr %29, i64 %214
  %216 = getelementptr i8, ptr %215, i64 8
  %217 = load i64, ptr %216, align 8
  %218 = icmp slt i64 %217, 0
  %219 = select i1 %218, i64 %30, i64 0
  %220 = add i64 %219, %217
  %221 = mul i64 %220, %31
  %222 = getelementptr i64, ptr %29, i64 %221
  %223 = getelementptr i8, ptr %222, i64 8
  %224 = load i64, ptr %223, align 8
  store i64 %224, ptr %216, align 8
  %225 = icmp slt i64 %224, 0
  %226 = select i1 %225, i64 %30, i64 0
  %227 = add i64 %226, %224
  %228 = mul i64 %227, %31
  %229 = getelementptr i64, ptr %29, i64 %228
  %230 = getelementptr i8, ptr %229, i64 8
  %231 = load i64, ptr %230, align 8
  %232 = icmp eq i64 %231, %224
  br i1 %232, label %233, label %209
233:
  %234 = phi i64 [ %250, %248 ], [ %224, %209 ]
  tail call fastcc void @1(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  br i1 %208, label %257, label %267
235:
  %236 = tail call i64 @llvm.smin.i64(i64 %311, i64 %234)
  %237 = tail call i64 @llvm.smax.i64(i64 %311, i64 %234)
  %238 = icmp slt i64 %237, 0
  %239 = select i1 %238, i64 %30, i64 0
  %240 = add i64 %239, %237
  %241 = mul i64 %240, %31
  %242 = getelementptr i64, ptr %29, i64 %241
  %243 = getelementptr i8, ptr %242, i64 8
  store i64 %236, ptr %243, align 8
  %244 = add nsw i64 %249, 1
  br label %245
245:
  %246 = phi i64 [ %244, %235 ], [ %249, %310 ]
  %247 = icmp eq i64 %251, %30
  br i1 %247, label %313, label %248
248:
  %249 = phi i64 [ 0, %207 ], [ %246, %245 ]
  %250 = phi i64 [ 0, %207 ], [ %251, %245 ]
  %251 = add nuw nsw i64 %250, 1
  tail call fastcc void @0(ptr null)
  %252 = mul i64 %250, %31
  %253 = getelementptr i64, ptr %29, i64 %252
  %254 = getelementptr i8, ptr %253, i64 8
  %255 = load i64, ptr %254, align 8
  %256 = icmp eq i64 %255, %250
  br i1 %256, label %233, label %209
257:
  %258 = phi i64 [ %250, %233 ], [ %284, %267 ]
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @0(ptr null)
  %259 = icmp slt i64 %258, 0
  %260 = select i1 %259, i64 %30, i64 0
  %261 = add i64 %260, %258
  %262 = mul i64 %261, %31
  %263 = getelementptr i64, ptr %29, i64 %262
  %264 = getelementptr i8, ptr %263, i64 8
  %265 = load i64, ptr %264, align 8
  %266 = icmp eq i64 %265, %258
  br i1 %266, label %310, label %286
267:
  %268 = phi i64 [ %284, %267 ], [ %250, %233 ]
  %269 = phi i64 [ %270, %267 ], [ 0, %233 ]
  %270 = add nuw nsw i64 %269, 1
  %271 = getelementptr i32, ptr %78, i64 %269
  %272 = load i32, ptr %271, align 4
  %273 = sext i32 %272 to i64
  %274 = icmp slt i64 %268, 0
  %275 = select i1 %274, i64 %36, i64 0
  %276 = add i64 %275, %268
  %277 = icmp slt i32 %272, 0
  %278 = select i1 %277, i64 %37, i64 0
  %279 = mul i64 %276, %37
  %280 = getelementptr i32, ptr %35, i64 %279
  %281 = getelementptr i32, ptr %280, i64 %278
  %282 = getelementptr i32, ptr %281, i64 %273
  %283 = load i32, ptr %282, align 4
  %284 = sext i32 %283 to i64
  %285 = icmp eq i64 %206, %270
  br i1 %285, label %257, label %267
286:
  %287 = phi i64 [ %301, %286 ], [ %258, %257 ]
  %288 = icmp slt i64 %287, 0
  %289 = select i1 %288, i64 %30, i64 0
  %290 = add i64 %289, %287
  %291 = mul i64 %290, %31
  %292 = getelementptr i64, ptr %29, i64 %291
  %293 = getelementptr i8, ptr %292, i64 8
  %294 = load i64, ptr %293, align 8
  %295 = icmp slt i64 %294, 0
  %296 = select i1 %295, i64 %30, i64 0
  %297 = add i64 %296, %294
  %298 = mul i64 %297, %31
  %299 = getelementptr i64, ptr %29, i64 %298
  %300 = getelementptr i8, ptr %299, i64 8
  %301 = load i64, ptr %300, align 8
  store i64 %301, ptr %293, align 8
  %302 = icmp slt i64 %301, 0
  %303 = select i1 %302, i64 %30, i64 0
  %304 = add i64 %303, %301
  %305 = mul i64 %304, %31
  %306 = getelementptr i64, ptr %29, i64 %305
  %307 = getelementptr i8, ptr %306, i64 8
  %308 = load i64, ptr %307, align 8
  %309 = icmp eq i64 %308, %301
  br i1 %309, label %310, label %286
310:
  %311 = phi i64 [ %258, %257 ], [ %301, %286 ]
  tail call fastcc void @1(ptr null)
  %312 = icmp eq i64 %234, %311
  br i1 %312, label %245, label %235
313:
  %314 = phi i64 [ 0, %205 ], [ %246, %245 ]
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  %315 = sub nsw i64 %454, %314
  br label %356
316:
  %317 = phi i64 [ %123, %430 ], [ %357, %356 ]
  %318 = phi i64 [ %125, %430 ], [ %358, %356 ]
  %319 = icmp slt i64 %129, %318
  br i1 %319, label %122, label %320
320:
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  br i1 %89, label %545, label %530
321:
  %322 = phi i64 [ %336, %321 ], [ %538, %537 ]
  %323 = icmp slt i64 %322, 0
  %324 = select i1 %323, i64 %30, i64 0
  %325 = add i64 %324, %322
  %326 = mul i64 %325, %31
  %327 = getelementptr i64, ptr %29, i64 %326
  %328 = getelementptr i8, ptr %327, i64 8
  %329 = load i64, ptr %328, align 8
  %330 = icmp slt i64 %329, 0
  %331 = select i1 %330, i64 %30, i64 0
  %332 = add i64 %331, %329
  %333 = mul i64 %332, %31
  %334 = getelementptr i64, ptr %29, i64 %333
  %335 = getelementptr i8, ptr %334, i64 8
  %336 = load i64, ptr %335, align 8
  store i64 %336, ptr %328, align 8
  %337 = icmp slt i64 %336, 0
  %338 = select i1 %337, i64 %30, i64 0
  %339 = add i64 %338, %336
  %340 = mul i64 %339, %31
  %341 = getelementptr i64, ptr %29, i64 %340
  %342 = getelementptr i8, ptr %341, i64 8
  %343 = load i64, ptr %342, align 8
  %344 = icmp eq i64 %343, %336
  br i1 %344, label %345, label %321
345:
  %346 = phi i64 [ %538, %537 ], [ %336, %321 ]
  tail call fastcc void @1(ptr null)
  %347 = icmp slt i64 %346, 0
  %348 = select i1 %347, i64 %30, i64 0
  %349 = add i64 %348, %346
  %350 = mul i64 %349, %31
  %351 = getelementptr i64, ptr %29, i64 %350
  %352 = getelementptr i8, ptr %351, i64 24
  %353 = load i64, ptr %352, align 8
  %354 = add nsw i64 %353, 1
  store i64 %354, ptr %352, align 8
  %355 = icmp eq i64 %30, %539
  br i1 %355, label %545, label %537
356:
  %357 = phi i64 [ %454, %158 ], [ %454, %130 ], [ %454, %497 ], [ %454, %135 ], [ %454, %187 ], [ %315, %313 ], [ %454, %165 ]
  %358 = phi i64 [ %164, %158 ], [ %453, %130 ], [ %453, %497 ], [ %453, %135 ], [ %453, %187 ], [ %453, %313 ], [ %453, %165 ]
  %359 = icmp sgt i64 %455, 1
  br i1 %359, label %452, label %316
360:
  %361 = phi i64 [ %48, %371 ], [ %370, %369 ]
  %362 = sub i64 %361, %367
  %363 = tail call i64 @llvm.smax.i64(i64 %362, i64 0)
  %364 = getelementptr i32, ptr %47, i64 %367
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  br i1 %79, label %372, label %109
365:
  br label %366
366:
  %367 = phi i64 [ %48, %365 ], [ 0, %107 ]
  br i1 %74, label %368, label %369
368:
  br label %369
369:
  %370 = phi i64 [ 0, %368 ], [ %73, %366 ]
  br i1 %75, label %360, label %371
371:
  br label %360
372:
  %373 = phi i64 [ %374, %372 ], [ 0, %360 ]
  %374 = add nuw nsw i64 %373, 1
  %375 = mul i64 %373, %31
  %376 = getelementptr i64, ptr %29, i64 %375
  store i64 %108, ptr %376, align 8
  %377 = getelementptr i8, ptr %376, i64 8
  store i64 %373, ptr %377, align 8
  %378 = getelementptr i8, ptr %376, i64 16
  store i64 -1, ptr %378, align 8
  %379 = getelementptr i8, ptr %376, i64 24
  store i64 1, ptr %379, align 8
  %380 = getelementptr i8, ptr %376, i64 40
  %381 = icmp eq i64 %30, %374
  tail call void @llvm.memset.p0.i64(ptr noundef nonnull align 8 dereferenceable(16) %380, i8 0, i64 16, i1 false)
  br i1 %381, label %109, label %372
382:
  %383 = phi i64 [ %387, %382 ], [ 0, %109 ]
  %384 = shl i64 %383, 2
  %385 = getelementptr i8, ptr %1264, i64 %384
  %386 = load i32, ptr %385, align 4
  %387 = add nuw nsw i64 %383, 1
  %388 = sext i32 %386 to i64
  %389 = icmp slt i32 %386, 0
  %390 = select i1 %389, i64 %40, i64 0
  %391 = add i64 %390, %388
  %392 = mul i64 %391, %41
  %393 = getelementptr i8, ptr %82, i64 %392
  store i8 0, ptr %393, align 1
  %394 = icmp eq i64 %1262, %387
  br i1 %394, label %110, label %382
395:
  %396 = phi i64 [ %397, %395 ], [ 0, %110 ]
  %397 = add nuw nsw i64 %396, 1
  %398 = load i32, ptr %1264, align 4
  %399 = sext i32 %398 to i64
  %400 = icmp slt i32 %398, 0
  %401 = select i1 %400, i64 %40, i64 0
  %402 = add i64 %401, %399
  %403 = mul i64 %402, %41
  %404 = getelementptr i8, ptr %39, i64 %403
  %405 = getelementptr i8, ptr %404, i64 %396
  %406 = trunc i64 %396 to i8
  store i8 %406, ptr %405, align 1
  %407 = icmp eq i64 %34, %397
  br i1 %407, label %111, label %395
408:
  %409 = sdiv i64 %128, %10
  %410 = srem i64 %128, %10
  %411 = xor i64 %410, %10
  %412 = icmp slt i64 %411, 0
  %413 = icmp ne i64 %410, 0
  %414 = and i1 %413, %412
  %415 = sext i1 %414 to i64
  %416 = add nsw i64 %409, %415
  %417 = freeze i64 %416
  %418 = icmp slt i64 %417, 0
  %419 = select i1 %418, i64 %3, i64 0
  %420 = getelementptr i64, ptr %2, i64 %417
  %421 = getelementptr i64, ptr %420, i64 %419
  %422 = icmp sgt i64 %411, -1
  %423 = icmp eq i64 %410, 0
  %424 = or i1 %423, %422
  %425 = zext i1 %424 to i64
  %426 = add nsw i64 %409, %425
  %427 = freeze i64 %426
  %428 = icmp slt i64 %427, 0
  %429 = select i1 %428, i64 %3, i64 0
  br label %430
430:
  %431 = phi i64 [ %427, %408 ], [ 1, %122 ]
  %432 = phi ptr [ %421, %408 ], [ %2, %122 ]
  %433 = phi i64 [ %429, %408 ], [ 0, %122 ]
  %434 = load i64, ptr %432, align 8
  %435 = getelementptr i64, ptr %2, i64 %431
  %436 = getelementptr i64, ptr %435, i64 %433
  %437 = load i64, ptr %436, align 8
  %438 = sub i64 %437, %434
  %439 = icmp slt i64 %438, 1
  br i1 %439, label %316, label %440
440:
  %441 = getelementptr i32, ptr %13, i64 %128
  %442 = getelementptr i32, ptr %11, i64 %128
  %443 = icmp slt i32 %127, 0
  %444 = select i1 %443, i64 %12, i64 0
  %445 = getelementptr i32, ptr %442, i64 %444
  %446 = select i1 %443, i64 %14, i64 0
  %447 = getelementptr i32, ptr %441, i64 %446
  %448 = select i1 %443, i64 %40, i64 0
  %449 = add i64 %448, %128
  %450 = mul i64 %449, %41
  %451 = getelementptr i8, ptr %39, i64 %450
  br label %452
452:
  %453 = phi i64 [ %125, %440 ], [ %358, %356 ]
  %454 = phi i64 [ %123, %440 ], [ %357, %356 ]
  %455 = phi i64 [ %438, %440 ], [ %457, %356 ]
  %456 = phi i64 [ %434, %440 ], [ %458, %356 ]
  %457 = add nsw i64 %455, -1
  %458 = add i64 %456, 1
  br i1 %86, label %459, label %489
459:
  %460 = phi i64 [ %496, %489 ], [ 0, %452 ]
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  %461 = icmp slt i64 %456, 0
  %462 = select i1 %461, i64 %5, i64 0
  %463 = getelementptr i32, ptr %4, i64 %456
  %464 = getelementptr i32, ptr %463, i64 %462
  %465 = load i32, ptr %464, align 4
  %466 = sext i32 %465 to i64
  %467 = icmp slt i32 %465, 0
  %468 = select i1 %87, i1 true, i1 %467
  br i1 %468, label %469, label %470
469:
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  br label %497
470:
  %471 = mul nsw i64 %10, %466
  %472 = select i1 %461, i64 %7, i64 0
  %473 = getelementptr i32, ptr %6, i64 %456
  %474 = getelementptr i32, ptr %473, i64 %472
  %475 = load i32, ptr %474, align 4
  tail call fastcc void @1(ptr null)
  %476 = sext i32 %475 to i64
  %477 = icmp slt i32 %475, 0
  %478 = select i1 %477, i64 %9, i64 0
  %479 = add i64 %478, %476
  %480 = icmp slt i64 %460, 0
  %481 = select i1 %480, i64 %10, i64 0
  %482 = mul i64 %479, %10
  %483 = getelementptr i32, ptr %8, i64 %482
  %484 = getelementptr i32, ptr %483, i64 %460
  %485 = getelementptr i32, ptr %484, i64 %481
  %486 = load i32, ptr %485, align 4
  tail call fastcc void @1(ptr null)
  %487 = sext i32 %486 to i64
  %488 = add nsw i64 %471, %487
  br label %497
489:
  %490 = srem i64 %128, %10
  %491 = xor i64 %490, %10
  %492 = icmp slt i64 %491, 0
  %493 = icmp ne i64 %490, 0
  %494 = and i1 %493, %492
  %495 = select i1 %494, i64 %10, i64 0
  %496 = add i64 %495, %490
  br label %459
497:
  %498 = phi i64 [ %466, %469 ], [ %488, %470 ]
  %499 = icmp slt i64 %498, 0
  br i1 %499, label %356, label %130
500:
  %501 = phi i64 [ 0, %151 ], [ %502, %500 ]
  %502 = add nuw nsw i64 %501, 1
  %503 = getelementptr i8, ptr %451, i64 %501
  %504 = load i8, ptr %503, align 1
  %505 = getelementptr i32, ptr %157, i64 %501
  %506 = load i32, ptr %505, align 4
  %507 = sext i32 %506 to i64
  %508 = icmp slt i32 %506, 0
  %509 = select i1 %508, i64 %41, i64 0
  %510 = getelementptr i8, ptr %146, i64 %509
  %511 = getelementptr i8, ptr %510, i64 %507
  store i8 %504, ptr %511, align 1
  %512 = icmp eq i64 %34, %502
  br i1 %512, label %158, label %500
513:
  %514 = phi i64 [ 0, %168 ], [ %515, %513 ]
  %515 = add nuw nsw i64 %514, 1
  %516 = getelementptr i32, ptr %174, i64 %514
  %517 = load i32, ptr %516, align 4
  %518 = sext i32 %517 to i64
  %519 = icmp slt i32 %517, 0
  %520 = select i1 %519, i64 %41, i64 0
  %521 = getelementptr i8, ptr %146, i64 %520
  %522 = getelementptr i8, ptr %521, i64 %518
  %523 = load i8, ptr %522, align 1
  %524 = getelementptr i8, ptr %451, i64 %514
  %525 = load i8, ptr %524, align 1
  %526 = zext i8 %525 to i64
  %527 = getelementptr i32, ptr %364, i64 %526
  %528 = zext i8 %523 to i32
  store i32 %528, ptr %527, align 4
  %529 = icmp eq i64 %34, %515
  br i1 %529, label %175, label %513
530:
  %531 = phi i64 [ %532, %530 ], [ 0, %320 ]
  %532 = add nuw nsw i64 %531, 1
  %533 = mul i64 %531, %31
  %534 = getelementptr i64, ptr %29, i64 %533
  %535 = getelementptr i8, ptr %534, i64 24
  store i64 0, ptr %535, align 8
  %536 = icmp eq i64 %30, %532
  br i1 %536, label %537, label %530
537:
  %538 = phi i64 [ %539, %345 ], [ 0, %530 ]
  %539 = add nuw nsw i64 %538, 1
  tail call fastcc void @0(ptr null)
  %540 = mul i64 %538, %31
  %541 = getelementptr i64, ptr %29, i64 %540
  %542 = getelementptr i8, ptr %541, i64 8
  %543 = load i64, ptr %542, align 8
  %544 = icmp eq i64 %543, %538
  br i1 %544, label %345, label %321
545:
  tail call fastcc void @1(ptr null)
  br label %546
546:
  store i64 0, ptr %60, align 8
  store i64 0, ptr %61, align 8
  store i64 0, ptr %62, align 8
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  %547 = load i64, ptr %19, align 8
  %548 = load i64, ptr %68, align 8
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  store i64 0, ptr %90, align 8
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  %549 = icmp sgt i64 %547, 3
  %550 = and i64 %547, 2
  %551 = icmp eq i64 %550, 0
  %552 = and i64 %547, 1
  %553 = icmp eq i64 %552, 0
  %554 = tail call i64 @llvm.usub.sat.i64(i64 %547, i64 12)
  %555 = icmp sgt i64 %554, 0
  %556 = shl nsw i64 %554, 3
  %557 = sub nsw i64 %547, %554
  %558 = add nsw i64 %557, -4
  %559 = shl i64 %558, 2
  %560 = and i64 %559, -8
  %561 = shl i64 %558, 3
  br label %562
562:
  %563 = phi i64 [ 0, %546 ], [ %568, %825 ]
  %564 = phi i64 [ 0, %546 ], [ %826, %825 ]
  %565 = phi i64 [ 0, %546 ], [ %591, %825 ]
  %566 = icmp eq i64 %563, %1263
  br i1 %566, label %954, label %567
567:
  %568 = add nuw i64 %563, 1
  %569 = getelementptr i32, ptr %1264, i64 %563
  %570 = load i32, ptr %569, align 4
  %571 = sext i32 %570 to i64
  br i1 %86, label %833, label %854
572:
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  br label %952
573:
  %574 = getelementptr i64, ptr %21, i64 %846
  %575 = load i64, ptr %574, align 8
  %576 = sub nsw i64 %834, %575
  store i64 0, ptr %60, align 8
  call fastcc void @4(ptr %60, ptr readonly %848, ptr readonly %22, i64 %576)
  %577 = load i64, ptr %60, align 8
  tail call fastcc void @1(ptr null)
  %578 = load i64, ptr %92, align 8
  %579 = icmp sgt i64 %577, %578
  br i1 %579, label %580, label %582
580:
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  %581 = getelementptr i8, ptr %55, i64 24
  store i64 %577, ptr %581, align 8
  br label %952
582:
  br i1 %69, label %583, label %590
583:
  %584 = icmp slt i32 %570, 0
  %585 = select i1 %584, i64 %40, i64 0
  %586 = add i64 %585, %571
  %587 = mul i64 %586, %41
  %588 = getelementptr i8, ptr %39, i64 %587
  tail call fastcc void @0(ptr null)
  store i64 0, ptr %61, align 8
  call fastcc void @5(ptr %61, ptr null, ptr readonly %588, i64 %93, ptr null, ptr %76, i64 %48, ptr null, ptr %78, i64 %48)
  %589 = load i64, ptr %61, align 8
  tail call fastcc void @1(ptr null)
  br label %590
590:
  %591 = phi i64 [ %589, %583 ], [ %565, %582 ]
  %592 = load i64, ptr %94, align 8
  %593 = shl nsw i64 %592, 3
  %594 = icmp eq i64 %592, 0
  br i1 %594, label %1299, label %865
595:
  br i1 %555, label %596, label %629
596:
  %597 = phi i64 [ %626, %596 ], [ 0, %595 ]
  %598 = phi i64 [ %627, %596 ], [ 0, %595 ]
  %599 = shl nsw i64 %598, 3
  %600 = add nsw i64 %599, %895
  %601 = add nsw i64 %599, %898
  %602 = inttoptr i64 %600 to ptr
  %603 = load <4 x i64>, ptr %602, align 8
  %604 = add i64 %600, 32
  %605 = inttoptr i64 %604 to ptr
  %606 = load <4 x i64>, ptr %605, align 8
  %607 = add i64 %600, 64
  %608 = inttoptr i64 %607 to ptr
  %609 = load <4 x i64>, ptr %608, align 8
  %610 = inttoptr i64 %601 to ptr
  %611 = load <4 x i64>, ptr %610, align 8
  %612 = add i64 %601, 32
  %613 = inttoptr i64 %612 to ptr
  %614 = load <4 x i64>, ptr %613, align 8
  %615 = add i64 %601, 64
  %616 = inttoptr i64 %615 to ptr
  %617 = load <4 x i64>, ptr %616, align 8
  %618 = icmp ne <4 x i64> %603, %611
  %619 = icmp ne <4 x i64> %606, %614
  %620 = or <4 x i1> %618, %619
  %621 = icmp ne <4 x i64> %609, %617
  %622 = or <4 x i1> %620, %621
  %623 = bitcast <4 x i1> %622 to i4
  %624 = icmp ne i4 %623, 0
  %625 = zext i1 %624 to i64
  %626 = or i64 %597, %625
  %627 = add nuw nsw i64 %598, 12
  %628 = icmp slt i64 %627, %554
  br i1 %628, label %596, label %629
629:
  %630 = phi i64 [ 0, %595 ], [ %626, %596 ]
  %631 = add nsw i64 %895, %556
  %632 = add nsw i64 %898, %556
  %633 = inttoptr i64 %631 to ptr
  %634 = load <4 x i64>, ptr %633, align 8
  %635 = add i64 %631, %560
  %636 = inttoptr i64 %635 to ptr
  %637 = load <4 x i64>, ptr %636, align 8
  %638 = add i64 %631, %561
  %639 = inttoptr i64 %638 to ptr
  %640 = load <4 x i64>, ptr %639, align 8
  %641 = inttoptr i64 %632 to ptr
  %642 = load <4 x i64>, ptr %641, align 8
  %643 = add i64 %632, %560
  %644 = inttoptr i64 %643 to ptr
  %645 = load <4 x i64>, ptr %644, align 8
  %646 = add i64 %632, %561
  %647 = inttoptr i64 %646 to ptr
  %648 = load <4 x i64>, ptr %647, align 8
  %649 = icmp ne <4 x i64> %634, %642
  %650 = icmp ne <4 x i64> %637, %645
  %651 = or <4 x i1> %649, %650
  %652 = icmp ne <4 x i64> %640, %648
  %653 = or <4 x i1> %651, %652
  %654 = bitcast <4 x i1> %653 to i4
  %655 = icmp ne i4 %654, 0
  %656 = zext i1 %655 to i64
  %657 = or i64 %630, %656
  br label %899
658:
  br i1 %551, label %667, label %659
659:
  %660 = inttoptr i64 %895 to ptr
  %661 = load <2 x i64>, ptr %660, align 8
  %662 = inttoptr i64 %898 to ptr
  %663 = load <2 x i64>, ptr %662, align 8
  %664 = icmp ne <2 x i64> %661, %663
  %665 = bitcast <2 x i1> %664 to i2
  %666 = zext i2 %665 to i64
  br label %667
667:
  %668 = phi i64 [ %666, %659 ], [ 0, %658 ]
  %669 = phi i64 [ 16, %659 ], [ 0, %658 ]
  br i1 %553, label %899, label %670
670:
  %671 = add i64 %669, %895
  %672 = inttoptr i64 %671 to ptr
  %673 = load i64, ptr %672, align 8
  %674 = add i64 %669, %898
  %675 = inttoptr i64 %674 to ptr
  %676 = load i64, ptr %675, align 8
  %677 = icmp ne i64 %673, %676
  %678 = zext i1 %677 to i64
  %679 = or i64 %668, %678
  br label %899
680:
  %681 = add nsw i64 %893, 1
  %682 = load i64, ptr %97, align 8
  %683 = shl i64 %682, 3
  %684 = add i64 %683, %895
  %685 = inttoptr i64 %684 to ptr
  %686 = load i64, ptr %685, align 8
  %687 = icmp eq i64 %686, 0
  br i1 %687, label %830, label %688
688:
  %689 = load i64, ptr %98, align 8
  %690 = shl nsw i64 %689, 3
  %691 = add nsw i64 %690, %895
  store i64 0, ptr %62, align 8
  call fastcc void @3(ptr %62, i64 %691, ptr %23, i64 %24, i64 %25, ptr %26, i64 %27, i64 %24)
  %692 = load i64, ptr %62, align 8
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  br i1 %883, label %902, label %911
693:
  store i64 %548, ptr %908, align 8
  %694 = getelementptr i8, ptr %908, i64 8
  store i64 %903, ptr %694, align 8
  %695 = getelementptr i8, ptr %908, i64 16
  store i64 -1, ptr %695, align 8
  %696 = getelementptr i8, ptr %908, i64 24
  store i64 1, ptr %696, align 8
  %697 = getelementptr i8, ptr %908, i64 40
  tail call void @llvm.memset.p0.i64(ptr noundef nonnull align 8 dereferenceable(16) %697, i8 0, i64 16, i1 false)
  tail call fastcc void @0(ptr null)
  br label %726
698:
  %699 = getelementptr i8, ptr %908, i64 8
  %700 = load i64, ptr %699, align 8
  %701 = icmp eq i64 %700, %903
  tail call fastcc void @0(ptr null)
  br i1 %701, label %726, label %702
702:
  %703 = phi i64 [ %717, %702 ], [ %903, %698 ]
  %704 = icmp slt i64 %703, 0
  %705 = select i1 %704, i64 %30, i64 0
  %706 = add i64 %705, %703
  %707 = mul i64 %706, %31
  %708 = getelementptr i64, ptr %29, i64 %707
  %709 = getelementptr i8, ptr %708, i64 8
  %710 = load i64, ptr %709, align 8
  %711 = icmp slt i64 %710, 0
  %712 = select i1 %711, i64 %30, i64 0
  %713 = add i64 %712, %710
  %714 = mul i64 %713, %31
  %715 = getelementptr i64, ptr %29, i64 %714
  %716 = getelementptr i8, ptr %715, i64 8
  %717 = load i64, ptr %716, align 8
  store i64 %717, ptr %709, align 8
  %718 = icmp slt i64 %717, 0
  %719 = select i1 %718, i64 %30, i64 0
  %720 = add i64 %719, %717
  %721 = mul i64 %720, %31
  %722 = getelementptr i64, ptr %29, i64 %721
  %723 = getelementptr i8, ptr %722, i64 8
  %724 = load i64, ptr %723, align 8
  %725 = icmp eq i64 %724, %717
  br i1 %725, label %726, label %702
726:
  %727 = phi i64 [ %907, %693 ], [ %907, %698 ], [ %721, %702 ]
  %728 = phi i64 [ %903, %693 ], [ %903, %698 ], [ %717, %702 ]
  tail call fastcc void @1(ptr null)
  %729 = getelementptr i64, ptr %29, i64 %727
  %730 = getelementptr i8, ptr %729, i64 48
  %731 = load i64, ptr %730, align 8
  %732 = icmp eq i64 %731, 0
  br i1 %732, label %733, label %830
733:
  %734 = icmp eq i64 %686, 1
  %735 = getelementptr i8, ptr %729, i64 40
  %736 = load i64, ptr %735, align 8
  br i1 %734, label %737, label %742
737:
  %738 = getelementptr i8, ptr %729, i64 24
  %739 = load i64, ptr %738, align 8
  %740 = mul nsw i64 %739, %563
  %741 = icmp slt i64 %736, %740
  br i1 %741, label %830, label %742
742:
  %743 = icmp eq i64 %736, 0
  br i1 %743, label %744, label %755
744:
  %745 = getelementptr i8, ptr %729, i64 32
  store i64 %686, ptr %745, align 8
  %746 = load i64, ptr %90, align 8
  %747 = icmp slt i64 %746, 0
  %748 = select i1 %747, i64 %30, i64 0
  %749 = add i64 %748, %746
  %750 = mul i64 %749, %31
  %751 = getelementptr i64, ptr %29, i64 %750
  %752 = getelementptr i8, ptr %751, i64 56
  store i64 %728, ptr %752, align 8
  %753 = load i64, ptr %90, align 8
  %754 = add nsw i64 %753, 1
  store i64 %754, ptr %90, align 8
  br label %755
755:
  %756 = getelementptr i8, ptr %908, i64 16
  %757 = load i64, ptr %756, align 8
  %758 = icmp eq i64 %757, %571
  br i1 %758, label %762, label %759
759:
  store i64 %571, ptr %756, align 8
  %760 = load i64, ptr %735, align 8
  %761 = add nsw i64 %760, 1
  store i64 %761, ptr %735, align 8
  br label %762
762:
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  %763 = icmp slt i64 %893, -1
  %764 = select i1 %763, i64 %5, i64 0
  %765 = getelementptr i32, ptr %4, i64 %681
  %766 = getelementptr i32, ptr %765, i64 %764
  %767 = load i32, ptr %766, align 4
  %768 = sext i32 %767 to i64
  %769 = icmp slt i32 %767, 0
  %770 = select i1 %87, i1 true, i1 %769
  br i1 %770, label %771, label %772
771:
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  br label %930
772:
  %773 = mul nsw i64 %10, %768
  %774 = select i1 %763, i64 %7, i64 0
  %775 = getelementptr i32, ptr %6, i64 %681
  %776 = getelementptr i32, ptr %775, i64 %774
  %777 = load i32, ptr %776, align 4
  tail call fastcc void @1(ptr null)
  %778 = sext i32 %777 to i64
  %779 = icmp slt i32 %777, 0
  %780 = select i1 %779, i64 %9, i64 0
  %781 = add i64 %780, %778
  %782 = mul i64 %781, %10
  %783 = getelementptr i32, ptr %886, i64 %782
  %784 = load i32, ptr %783, align 4
  tail call fastcc void @1(ptr null)
  %785 = sext i32 %784 to i64
  %786 = add nsw i64 %773, %785
  br label %930
787:
  %788 = getelementptr i32, ptr %11, i64 %931
  %789 = load i32, ptr %788, align 4
  %790 = load i32, ptr %889, align 4
  %791 = icmp eq i32 %789, %790
  br i1 %791, label %792, label %798
792:
  %793 = getelementptr i32, ptr %13, i64 %931
  %794 = load i32, ptr %793, align 4
  %795 = load i32, ptr %891, align 4
  %796 = icmp eq i32 %794, %795
  %797 = zext i1 %796 to i64
  br label %798
798:
  %799 = phi i64 [ %797, %792 ], [ 0, %787 ], [ 0, %930 ]
  store i64 %799, ptr %730, align 8
  br label %830
800:
  %801 = icmp eq i64 %563, 0
  br i1 %801, label %802, label %804
802:
  %803 = load i64, ptr %90, align 8
  br label %804
804:
  %805 = phi i64 [ %803, %802 ], [ %564, %800 ]
  %806 = icmp slt i64 %805, 1
  br i1 %806, label %825, label %807
807:
  %808 = select i1 %801, i64 56, i64 64
  %809 = getelementptr i8, ptr %29, i64 %808
  br label %933
810:
  %811 = getelementptr i8, ptr %944, i64 48
  %812 = load i64, ptr %811, align 8
  %813 = icmp eq i64 %812, 0
  br i1 %813, label %814, label %822
814:
  %815 = icmp slt i64 %934, 0
  %816 = select i1 %815, i64 %30, i64 0
  %817 = add i64 %816, %934
  %818 = mul i64 %817, %31
  %819 = getelementptr i64, ptr %29, i64 %818
  %820 = getelementptr i8, ptr %819, i64 64
  store i64 %939, ptr %820, align 8
  %821 = add nsw i64 %934, 1
  br label %822
822:
  %823 = phi i64 [ %934, %810 ], [ %821, %814 ], [ %934, %933 ]
  %824 = icmp eq i64 %936, %805
  br i1 %824, label %825, label %933
825:
  %826 = phi i64 [ 0, %804 ], [ %823, %822 ]
  %827 = icmp ne i64 %826, 0
  %828 = select i1 %827, i1 true, i1 %99
  br i1 %828, label %562, label %829
829:
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  br label %954
830:
  %831 = phi i64 [ %681, %680 ], [ %681, %798 ], [ %893, %899 ], [ %681, %726 ], [ %681, %737 ]
  %832 = icmp samesign ugt i64 %894, 1
  br i1 %832, label %892, label %800
833:
  %834 = phi i64 [ %862, %854 ], [ 0, %567 ]
  %835 = phi i64 [ %864, %854 ], [ 0, %567 ]
  tail call fastcc void @0(ptr null)
  %836 = load i64, ptr %91, align 8
  %837 = icmp slt i64 %834, %836
  br i1 %837, label %845, label %838
838:
  %839 = phi i64 [ %840, %838 ], [ 0, %833 ]
  %840 = add nuw nsw i64 %839, 1
  %841 = getelementptr i64, ptr %21, i64 %839
  %842 = getelementptr i8, ptr %841, i64 16
  %843 = load i64, ptr %842, align 8
  %844 = icmp slt i64 %834, %843
  br i1 %844, label %845, label %838
845:
  %846 = phi i64 [ 0, %833 ], [ %840, %838 ]
  tail call fastcc void @1(ptr null)
  %847 = mul i64 %846, %20
  %848 = getelementptr i64, ptr %19, i64 %847
  tail call fastcc void @0(ptr null)
  %849 = getelementptr i8, ptr %848, i64 384
  %850 = load i64, ptr %849, align 8
  %851 = inttoptr i64 %850 to ptr
  %852 = load i64, ptr %851, align 8
  %853 = icmp eq i64 %852, 0
  tail call fastcc void @1(ptr null)
  br i1 %853, label %573, label %572
854:
  %855 = sdiv i64 %571, %10
  %856 = srem i64 %571, %10
  %857 = xor i64 %856, %10
  %858 = icmp slt i64 %857, 0
  %859 = icmp ne i64 %856, 0
  %860 = and i1 %859, %858
  %861 = sext i1 %860 to i64
  %862 = add nsw i64 %855, %861
  %863 = select i1 %860, i64 %10, i64 0
  %864 = add i64 %863, %856
  br label %833
865:
  %866 = mul nsw i64 %593, %577
  %867 = icmp sgt i64 %592, 0
  %868 = icmp sgt i64 %577, 0
  %869 = icmp slt i64 %866, 1
  %870 = xor i1 %867, %869
  %871 = and i1 %868, %870
  br i1 %871, label %872, label %800
872:
  %873 = getelementptr i32, ptr %13, i64 %571
  %874 = getelementptr i32, ptr %11, i64 %571
  %875 = getelementptr i32, ptr %8, i64 %835
  %876 = getelementptr i64, ptr %2, i64 %834
  %877 = icmp slt i64 %834, 0
  %878 = select i1 %877, i64 %3, i64 0
  %879 = getelementptr i64, ptr %876, i64 %878
  %880 = load i64, ptr %879, align 8
  %881 = add nsw i64 %880, -1
  %882 = load i64, ptr %95, align 8
  %883 = icmp slt i64 %591, 1
  %884 = icmp slt i64 %835, 0
  %885 = select i1 %884, i64 %10, i64 0
  %886 = getelementptr i32, ptr %875, i64 %885
  %887 = icmp slt i32 %570, 0
  %888 = select i1 %887, i64 %12, i64 0
  %889 = getelementptr i32, ptr %874, i64 %888
  %890 = select i1 %887, i64 %14, i64 0
  %891 = getelementptr i32, ptr %873, i64 %890
  br label %892
892:
  %893 = phi i64 [ %881, %872 ], [ %831, %830 ]
  %894 = phi i64 [ %577, %872 ], [ %896, %830 ]
  %895 = phi i64 [ %882, %872 ], [ %897, %830 ]
  %896 = add nsw i64 %894, -1
  %897 = add i64 %895, %593
  %898 = load i64, ptr %96, align 8
  br i1 %549, label %595, label %658
899:
  %900 = phi i64 [ %657, %629 ], [ %679, %670 ], [ %668, %667 ]
  %901 = icmp eq i64 %900, 0
  br i1 %901, label %830, label %680
902:
  %903 = phi i64 [ %692, %688 ], [ %928, %911 ]
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  %904 = icmp slt i64 %903, 0
  %905 = select i1 %904, i64 %30, i64 0
  %906 = add i64 %905, %903
  %907 = mul i64 %906, %31
  %908 = getelementptr i64, ptr %29, i64 %907
  %909 = load i64, ptr %908, align 8
  %910 = icmp eq i64 %909, %548
  br i1 %910, label %698, label %693
911:
  %912 = phi i64 [ %928, %911 ], [ %692, %688 ]
  %913 = phi i64 [ %914, %911 ], [ 0, %688 ]
  %914 = add nuw nsw i64 %913, 1
  %915 = getelementptr i32, ptr %78, i64 %913
  %916 = load i32, ptr %915, align 4
  %917 = sext i32 %916 to i64
  %918 = icmp slt i64 %912, 0
  %919 = select i1 %918, i64 %36, i64 0
  %920 = add i64 %919, %912
  %921 = icmp slt i32 %916, 0
  %922 = select i1 %921, i64 %37, i64 0
  %923 = mul i64 %920, %37
  %924 = getelementptr i32, ptr %35, i64 %923
  %925 = getelementptr i32, ptr %924, i64 %922
  %926 = getelementptr i32, ptr %925, i64 %917
  %927 = load i32, ptr %926, align 4
  %928 = sext i32 %927 to i64
  %929 = icmp eq i64 %591, %914
  br i1 %929, label %902, label %911
930:
  %931 = phi i64 [ %768, %771 ], [ %786, %772 ]
  %932 = icmp sgt i64 %931, -1
  br i1 %932, label %787, label %798
933:
  %934 = phi i64 [ %823, %822 ], [ 0, %807 ]
  %935 = phi i64 [ %936, %822 ], [ 0, %807 ]
  %936 = add nuw nsw i64 %935, 1
  %937 = mul i64 %935, %31
  %938 = getelementptr i64, ptr %809, i64 %937
  %939 = load i64, ptr %938, align 8
  %940 = icmp slt i64 %939, 0
  %941 = select i1 %940, i64 %30, i64 0
  %942 = add i64 %941, %939
  %943 = mul i64 %942, %31
  %944 = getelementptr i64, ptr %29, i64 %943
  %945 = getelementptr i8, ptr %944, i64 40
  %946 = load i64, ptr %945, align 8
  %947 = getelementptr i8, ptr %944, i64 24
  %948 = load i64, ptr %947, align 8
  %949 = mul nsw i64 %948, %568
  %950 = icmp eq i64 %946, %949
  br i1 %950, label %810, label %822
951:
  ret void
952:
  %953 = phi i64 [ -1, %572 ], [ -2, %580 ]
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  store i64 %953, ptr %0, align 8
  br label %951
954:
  %955 = phi i64 [ 0, %829 ], [ %564, %562 ]
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  store i64 %955, ptr %100, align 8
  tail call fastcc void @1(ptr null)
  %956 = load i64, ptr %100, align 8
  %957 = icmp eq i64 %956, 0
  br i1 %957, label %958, label %1239
958:
  %959 = load i64, ptr %90, align 8
  %960 = icmp slt i64 %959, 1
  br i1 %960, label %1233, label %1300
961:
  %962 = getelementptr i8, ptr %1312, i64 48
  %963 = load i64, ptr %962, align 8
  %964 = icmp eq i64 %963, 0
  br label %965
965:
  %966 = phi i1 [ %964, %961 ], [ false, %1300 ]
  %967 = or i1 %1301, %966
  %968 = icmp eq i64 %959, %1303
  br i1 %968, label %969, label %1300
969:
  br i1 %967, label %970, label %1233
970:
  tail call fastcc void @0(ptr null)
  store i64 0, ptr %57, align 8
  store i64 0, ptr %58, align 8
  store i64 0, ptr %59, align 8
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  %971 = load i64, ptr %19, align 8
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  %972 = icmp sgt i64 %971, 3
  %973 = and i64 %971, 2
  %974 = icmp eq i64 %973, 0
  %975 = and i64 %971, 1
  %976 = icmp eq i64 %975, 0
  %977 = tail call i64 @llvm.usub.sat.i64(i64 %971, i64 12)
  %978 = icmp sgt i64 %977, 0
  %979 = shl nsw i64 %977, 3
  %980 = sub nsw i64 %971, %977
  %981 = add nsw i64 %980, -4
  %982 = shl i64 %981, 2
  %983 = and i64 %982, -8
  %984 = shl i64 %981, 3
  br label %1113
985:
  %986 = icmp slt i32 %1118, 0
  %987 = select i1 %986, i64 %40, i64 0
  %988 = add i64 %987, %1119
  %989 = mul i64 %988, %41
  %990 = getelementptr i8, ptr %39, i64 %989
  tail call fastcc void @0(ptr null)
  store i64 0, ptr %58, align 8
  call fastcc void @5(ptr %58, ptr null, ptr readonly %990, i64 %93, ptr null, ptr %76, i64 %48, ptr null, ptr %78, i64 %48)
  %991 = load i64, ptr %58, align 8
  tail call fastcc void @1(ptr null)
  br label %992
992:
  %993 = phi i64 [ %991, %985 ], [ %1114, %1131 ]
  %994 = load i64, ptr %94, align 8
  %995 = shl nsw i64 %994, 3
  %996 = icmp eq i64 %994, 0
  br i1 %996, label %1316, label %1148
997:
  %998 = load i64, ptr %96, align 8
  br i1 %972, label %999, label %1062
999:
  br i1 %978, label %1000, label %1033
1000:
  %1001 = phi i64 [ %1030, %1000 ], [ 0, %999 ]
  %1002 = phi i64 [ %1031, %1000 ], [ 0, %999 ]
  %1003 = shl nsw i64 %1002, 3
  %1004 = add nsw i64 %1003, %1161
  %1005 = add nsw i64 %1003, %998
  %1006 = inttoptr i64 %1004 to ptr
  %1007 = load <4 x i64>, ptr %1006, align 8
  %1008 = add i64 %1004, 32
  %1009 = inttoptr i64 %1008 to ptr
  %1010 = load <4 x i64>, ptr %1009, align 8
  %1011 = add i64 %1004, 64
  %1012 = inttoptr i64 %1011 to ptr
  %1013 = load <4 x i64>, ptr %1012, align 8
  %1014 = inttoptr i64 %1005 to ptr
  %1015 = load <4 x i64>, ptr %1014, align 8
  %1016 = add i64 %1005, 32
  %1017 = inttoptr i64 %1016 to ptr
  %1018 = load <4 x i64>, ptr %1017, align 8
  %1019 = add i64 %1005, 64
  %1020 = inttoptr i64 %1019 to ptr
  %1021 = load <4 x i64>, ptr %1020, align 8
  %1022 = icmp ne <4 x i64> %1007, %1015
  %1023 = icmp ne <4 x i64> %1010, %1018
  %1024 = or <4 x i1> %1022, %1023
  %1025 = icmp ne <4 x i64> %1013, %1021
  %1026 = or <4 x i1> %1024, %1025
  %1027 = bitcast <4 x i1> %1026 to i4
  %1028 = icmp ne i4 %1027, 0
  %1029 = zext i1 %1028 to i64
  %1030 = or i64 %1001, %1029
  %1031 = add nuw nsw i64 %1002, 12
  %1032 = icmp slt i64 %1031, %977
  br i1 %1032, label %1000, label %1033
1033:
  %1034 = phi i64 [ 0, %999 ], [ %1030, %1000 ]
  %1035 = add nsw i64 %1161, %979
  %1036 = add nsw i64 %998, %979
  %1037 = inttoptr i64 %1035 to ptr
  %1038 = load <4 x i64>, ptr %1037, align 8
  %1039 = add i64 %1035, %983
  %1040 = inttoptr i64 %1039 to ptr
  %1041 = load <4 x i64>, ptr %1040, align 8
  %1042 = add i64 %1035, %984
  %1043 = inttoptr i64 %1042 to ptr
  %1044 = load <4 x i64>, ptr %1043, align 8
  %1045 = inttoptr i64 %1036 to ptr
  %1046 = load <4 x i64>, ptr %1045, align 8
  %1047 = add i64 %1036, %983
  %1048 = inttoptr i64 %1047 to ptr
  %1049 = load <4 x i64>, ptr %1048, align 8
  %1050 = add i64 %1036, %984
  %1051 = inttoptr i64 %1050 to ptr
  %1052 = load <4 x i64>, ptr %1051, align 8
  %1053 = icmp ne <4 x i64> %1038, %1046
  %1054 = icmp ne <4 x i64> %1041, %1049
  %1055 = or <4 x i1> %1053, %1054
  %1056 = icmp ne <4 x i64> %1044, %1052
  %1057 = or <4 x i1> %1055, %1056
  %1058 = bitcast <4 x i1> %1057 to i4
  %1059 = icmp ne i4 %1058, 0
  %1060 = zext i1 %1059 to i64
  %1061 = or i64 %1034, %1060
  br label %1170
1062:
  br i1 %974, label %1071, label %1063
1063:
  %1064 = inttoptr i64 %1161 to ptr
  %1065 = load <2 x i64>, ptr %1064, align 8
  %1066 = inttoptr i64 %998 to ptr
  %1067 = load <2 x i64>, ptr %1066, align 8
  %1068 = icmp ne <2 x i64> %1065, %1067
  %1069 = bitcast <2 x i1> %1068 to i2
  %1070 = zext i2 %1069 to i64
  br label %1071
1071:
  %1072 = phi i64 [ %1070, %1063 ], [ 0, %1062 ]
  %1073 = phi i64 [ 16, %1063 ], [ 0, %1062 ]
  br i1 %976, label %1170, label %1074
1074:
  %1075 = add i64 %1073, %1161
  %1076 = inttoptr i64 %1075 to ptr
  %1077 = load i64, ptr %1076, align 8
  %1078 = add i64 %1073, %998
  %1079 = inttoptr i64 %1078 to ptr
  %1080 = load i64, ptr %1079, align 8
  %1081 = icmp ne i64 %1077, %1080
  %1082 = zext i1 %1081 to i64
  %1083 = or i64 %1072, %1082
  br label %1170
1084:
  %1085 = load i64, ptr %98, align 8
  %1086 = shl nsw i64 %1085, 3
  %1087 = add nsw i64 %1086, %1161
  store i64 0, ptr %59, align 8
  call fastcc void @3(ptr %59, i64 %1087, ptr %23, i64 %24, i64 %25, ptr %26, i64 %27, i64 %24)
  %1088 = load i64, ptr %59, align 8
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  br i1 %1157, label %1173, label %1183
1089:
  %1090 = phi i1 [ %1232, %1226 ], [ %1159, %1170 ], [ %1159, %1158 ]
  %1091 = icmp samesign ugt i64 %1160, 1
  br i1 %1091, label %1158, label %1092
1092:
  %1093 = select i1 %1090, i32 -1, i32 %52
  %1094 = icmp slt i32 %1118, 0
  %1095 = select i1 %1094, i64 %12, i64 0
  %1096 = getelementptr i32, ptr %11, i64 %1095
  %1097 = getelementptr i32, ptr %1096, i64 %1119
  store i32 %1093, ptr %1097, align 4
  br i1 %1090, label %1111, label %1103
1098:
  %1099 = icmp slt i32 %1118, 0
  %1100 = select i1 %1099, i64 %12, i64 0
  %1101 = getelementptr i32, ptr %11, i64 %1100
  %1102 = getelementptr i32, ptr %1101, i64 %1119
  store i32 %52, ptr %1102, align 4
  br label %1103
1103:
  %1104 = load i64, ptr %102, align 8
  %1105 = icmp slt i64 %1104, 0
  %1106 = select i1 %1105, i64 %54, i64 0
  %1107 = getelementptr i32, ptr %53, i64 %1104
  %1108 = getelementptr i32, ptr %1107, i64 %1106
  store i32 %1118, ptr %1108, align 4
  %1109 = load i64, ptr %102, align 8
  %1110 = add nsw i64 %1109, 1
  store i64 %1110, ptr %102, align 8
  br label %1111
1111:
  %1112 = icmp eq i64 %1262, %1116
  br i1 %1112, label %1317, label %1113
1113:
  %1114 = phi i64 [ 0, %970 ], [ %993, %1111 ]
  %1115 = phi i64 [ 0, %970 ], [ %1116, %1111 ]
  %1116 = add nuw nsw i64 %1115, 1
  %1117 = getelementptr i32, ptr %1264, i64 %1115
  %1118 = load i32, ptr %1117, align 4
  %1119 = sext i32 %1118 to i64
  br i1 %86, label %1120, label %1139
1120:
  %1121 = phi i64 [ %1147, %1139 ], [ 0, %1113 ]
  tail call fastcc void @0(ptr null)
  %1122 = load i64, ptr %91, align 8
  %1123 = icmp slt i64 %1121, %1122
  br i1 %1123, label %1131, label %1124
1124:
  %1125 = phi i64 [ %1126, %1124 ], [ 0, %1120 ]
  %1126 = add nuw nsw i64 %1125, 1
  %1127 = getelementptr i64, ptr %21, i64 %1125
  %1128 = getelementptr i8, ptr %1127, i64 16
  %1129 = load i64, ptr %1128, align 8
  %1130 = icmp slt i64 %1121, %1129
  br i1 %1130, label %1131, label %1124
1131:
  %1132 = phi i64 [ 0, %1120 ], [ %1126, %1124 ]
  tail call fastcc void @1(ptr null)
  %1133 = mul i64 %1132, %20
  %1134 = getelementptr i64, ptr %19, i64 %1133
  tail call fastcc void @0(ptr null)
  %1135 = getelementptr i64, ptr %21, i64 %1132
  %1136 = load i64, ptr %1135, align 8
  %1137 = sub nsw i64 %1121, %1136
  store i64 0, ptr %57, align 8
  call fastcc void @4(ptr %57, ptr readonly %1134, ptr readonly %22, i64 %1137)
  %1138 = load i64, ptr %57, align 8
  tail call fastcc void @1(ptr null)
  br i1 %69, label %985, label %992
1139:
  %1140 = sdiv i64 %1119, %10
  %1141 = srem i64 %1119, %10
  %1142 = xor i64 %1141, %10
  %1143 = icmp slt i64 %1142, 0
  %1144 = icmp ne i64 %1141, 0
  %1145 = and i1 %1144, %1143
  %1146 = sext i1 %1145 to i64
  %1147 = add nsw i64 %1140, %1146
  br label %1120
1148:
  %1149 = mul nsw i64 %995, %1138
  %1150 = icmp sgt i64 %994, 0
  %1151 = icmp sgt i64 %1138, 0
  %1152 = icmp slt i64 %1149, 1
  %1153 = xor i1 %1150, %1152
  %1154 = select i1 %1153, i1 %1151, i1 false
  br i1 %1154, label %1155, label %1098
1155:
  %1156 = load i64, ptr %95, align 8
  %1157 = icmp slt i64 %993, 1
  br label %1158
1158:
  %1159 = phi i1 [ false, %1155 ], [ %1090, %1089 ]
  %1160 = phi i64 [ %1138, %1155 ], [ %1162, %1089 ]
  %1161 = phi i64 [ %1156, %1155 ], [ %1163, %1089 ]
  %1162 = add nsw i64 %1160, -1
  %1163 = add i64 %1161, %995
  %1164 = load i64, ptr %97, align 8
  %1165 = shl i64 %1164, 3
  %1166 = add i64 %1165, %1161
  %1167 = inttoptr i64 %1166 to ptr
  %1168 = load i64, ptr %1167, align 8
  %1169 = icmp eq i64 %1168, 2
  br i1 %1169, label %997, label %1089
1170:
  %1171 = phi i64 [ %1061, %1033 ], [ %1083, %1074 ], [ %1072, %1071 ]
  %1172 = icmp eq i64 %1171, 0
  br i1 %1172, label %1089, label %1084
1173:
  %1174 = phi i64 [ %1088, %1084 ], [ %1200, %1183 ]
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @0(ptr null)
  %1175 = icmp slt i64 %1174, 0
  %1176 = select i1 %1175, i64 %30, i64 0
  %1177 = add i64 %1176, %1174
  %1178 = mul i64 %1177, %31
  %1179 = getelementptr i64, ptr %29, i64 %1178
  %1180 = getelementptr i8, ptr %1179, i64 8
  %1181 = load i64, ptr %1180, align 8
  %1182 = icmp eq i64 %1181, %1174
  br i1 %1182, label %1226, label %1202
1183:
  %1184 = phi i64 [ %1200, %1183 ], [ %1088, %1084 ]
  %1185 = phi i64 [ %1186, %1183 ], [ 0, %1084 ]
  %1186 = add nuw nsw i64 %1185, 1
  %1187 = getelementptr i32, ptr %78, i64 %1185
  %1188 = load i32, ptr %1187, align 4
  %1189 = sext i32 %1188 to i64
  %1190 = icmp slt i64 %1184, 0
  %1191 = select i1 %1190, i64 %36, i64 0
  %1192 = add i64 %1191, %1184
  %1193 = icmp slt i32 %1188, 0
  %1194 = select i1 %1193, i64 %37, i64 0
  %1195 = mul i64 %1192, %37
  %1196 = getelementptr i32, ptr %35, i64 %1195
  %1197 = getelementptr i32, ptr %1196, i64 %1194
  %1198 = getelementptr i32, ptr %1197, i64 %1189
  %1199 = load i32, ptr %1198, align 4
  %1200 = sext i32 %1199 to i64
  %1201 = icmp eq i64 %993, %1186
  br i1 %1201, label %1173, label %1183
1202:
  %1203 = phi i64 [ %1217, %1202 ], [ %1174, %1173 ]
  %1204 = icmp slt i64 %1203, 0
  %1205 = select i1 %1204, i64 %30, i64 0
  %1206 = add i64 %1205, %1203
  %1207 = mul i64 %1206, %31
  %1208 = getelementptr i64, ptr %29, i64 %1207
  %1209 = getelementptr i8, ptr %1208, i64 8
  %1210 = load i64, ptr %1209, align 8
  %1211 = icmp slt i64 %1210, 0
  %1212 = select i1 %1211, i64 %30, i64 0
  %1213 = add i64 %1212, %1210
  %1214 = mul i64 %1213, %31
  %1215 = getelementptr i64, ptr %29, i64 %1214
  %1216 = getelementptr i8, ptr %1215, i64 8
  %1217 = load i64, ptr %1216, align 8
  store i64 %1217, ptr %1209, align 8
  %1218 = icmp slt i64 %1217, 0
  %1219 = select i1 %1218, i64 %30, i64 0
  %1220 = add i64 %1219, %1217
  %1221 = mul i64 %1220, %31
  %1222 = getelementptr i64, ptr %29, i64 %1221
  %1223 = getelementptr i8, ptr %1222, i64 8
  %1224 = load i64, ptr %1223, align 8
  %1225 = icmp eq i64 %1224, %1217
  br i1 %1225, label %1226, label %1202
1226:
  %1227 = phi i64 [ %1178, %1173 ], [ %1221, %1202 ]
  tail call fastcc void @1(ptr null)
  %1228 = getelementptr i64, ptr %29, i64 %1227
  %1229 = getelementptr i8, ptr %1228, i64 48
  %1230 = load i64, ptr %1229, align 8
  %1231 = icmp eq i64 %1230, 0
  %1232 = or i1 %1159, %1231
  br label %1089
1233:
  %1234 = load i64, ptr %101, align 8
  %1235 = add nsw i64 %1234, 1
  store i64 %1235, ptr %101, align 8
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  %1236 = tail call i64 @llvm.smax.i64(i64 %1262, i64 1)
  br label %1318
1237:
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  store i64 0, ptr %0, align 8
  br label %951
1238:
  tail call fastcc void @1(ptr null)
  br label %1239
1239:
  tail call fastcc void @1(ptr null)
  %1240 = icmp sgt i64 %1243, 1
  br i1 %1240, label %1241, label %1237
1241:
  %1242 = phi i64 [ %64, %67 ], [ %1245, %1239 ]
  %1243 = phi i64 [ %65, %67 ], [ %1244, %1239 ]
  %1244 = add nsw i64 %1243, -1
  %1245 = add i64 %1242, 1
  store i64 %1242, ptr %55, align 8
  %1246 = icmp slt i64 %1242, -1
  %1247 = select i1 %1246, i64 %18, i64 0
  %1248 = getelementptr i64, ptr %17, i64 %1242
  %1249 = getelementptr i8, ptr %1248, i64 8
  %1250 = getelementptr i64, ptr %1249, i64 %1247
  %1251 = load i64, ptr %1250, align 8
  %1252 = icmp slt i64 %1242, 0
  %1253 = select i1 %1252, i64 %18, i64 0
  %1254 = getelementptr i64, ptr %1248, i64 %1253
  %1255 = load i64, ptr %1254, align 8
  %1256 = icmp slt i64 %1255, 0
  %1257 = select i1 %1256, i64 %16, i64 0
  %1258 = add i64 %1257, %1255
  %1259 = icmp slt i64 %1258, 0
  br i1 %1259, label %1266, label %1267
1260:
  %1261 = phi i64 [ %16, %1281 ], [ %1279, %1278 ]
  %1262 = sub i64 %1261, %1272
  %1263 = tail call i64 @llvm.smax.i64(i64 %1262, i64 0)
  %1264 = getelementptr i32, ptr %15, i64 %1272
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  %1265 = icmp sgt i64 %1262, 0
  br i1 %1265, label %1282, label %1238
1266:
  br label %1267
1267:
  %1268 = phi i64 [ 0, %1266 ], [ %1258, %1241 ]
  %1269 = icmp slt i64 %1258, %16
  br i1 %1269, label %1271, label %1270
1270:
  br label %1271
1271:
  %1272 = phi i64 [ %16, %1270 ], [ %1268, %1267 ]
  %1273 = icmp slt i64 %1251, 0
  %1274 = select i1 %1273, i64 %16, i64 0
  %1275 = add i64 %1274, %1251
  %1276 = icmp slt i64 %1275, 0
  br i1 %1276, label %1277, label %1278
1277:
  br label %1278
1278:
  %1279 = phi i64 [ 0, %1277 ], [ %1275, %1271 ]
  %1280 = icmp slt i64 %1275, %16
  br i1 %1280, label %1260, label %1281
1281:
  br label %1260
1282:
  %1283 = phi i1 [ %1297, %1282 ], [ false, %1260 ]
  %1284 = phi i64 [ %1288, %1282 ], [ 0, %1260 ]
  %1285 = shl i64 %1284, 2
  %1286 = getelementptr i8, ptr %1264, i64 %1285
  %1287 = load i32, ptr %1286, align 4
  %1288 = add nuw nsw i64 %1284, 1
  %1289 = sext i32 %1287 to i64
  %1290 = icmp slt i32 %1287, 0
  %1291 = select i1 %1290, i64 %50, i64 0
  %1292 = getelementptr i8, ptr %49, i64 %1289
  %1293 = getelementptr i8, ptr %1292, i64 %1291
  %1294 = load i8, ptr %1293, align 1
  %1295 = and i8 %1294, 4
  %1296 = icmp ne i8 %1295, 0
  %1297 = or i1 %1283, %1296
  %1298 = icmp eq i64 %1288, %1262
  br i1 %1298, label %103, label %1282
1299:
  store ptr null, ptr %1, align 8
  br label %951
1300:
  %1301 = phi i1 [ %967, %965 ], [ false, %958 ]
  %1302 = phi i64 [ %1303, %965 ], [ 0, %958 ]
  %1303 = add nuw nsw i64 %1302, 1
  %1304 = mul i64 %1302, %31
  %1305 = getelementptr i64, ptr %29, i64 %1304
  %1306 = getelementptr i8, ptr %1305, i64 56
  %1307 = load i64, ptr %1306, align 8
  %1308 = icmp slt i64 %1307, 0
  %1309 = select i1 %1308, i64 %30, i64 0
  %1310 = add i64 %1309, %1307
  %1311 = mul i64 %1310, %31
  %1312 = getelementptr i64, ptr %29, i64 %1311
  %1313 = getelementptr i8, ptr %1312, i64 32
  %1314 = load i64, ptr %1313, align 8
  %1315 = icmp eq i64 %1314, 2
  br i1 %1315, label %961, label %965
1316:
  tail call fastcc void @1(ptr null)
  store ptr null, ptr %1, align 8
  br label %951
1317:
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  br label %1238
1318:
  %1319 = phi i64 [ %1323, %1318 ], [ 0, %1233 ]
  %1320 = shl i64 %1319, 2
  %1321 = getelementptr i8, ptr %1264, i64 %1320
  %1322 = load i32, ptr %1321, align 4
  %1323 = add nuw nsw i64 %1319, 1
  %1324 = sext i32 %1322 to i64
  %1325 = icmp slt i32 %1322, 0
  %1326 = select i1 %1325, i64 %50, i64 0
  %1327 = getelementptr i8, ptr %49, i64 %1324
  %1328 = getelementptr i8, ptr %1327, i64 %1326
  %1329 = load i8, ptr %1328, align 1
  %1330 = or i8 %1329, 16
  store i8 %1330, ptr %1328, align 1
  %1331 = load i64, ptr %101, align 8
  %1332 = select i1 %1325, i64 %12, i64 0
  %1333 = getelementptr i32, ptr %11, i64 %1324
  %1334 = getelementptr i32, ptr %1333, i64 %1332
  %1335 = trunc i64 %1331 to i32
  %1336 = xor i32 %1335, -1
  store i32 %1336, ptr %1334, align 4
  %1337 = icmp eq i64 %1323, %1236
  br i1 %1337, label %1239, label %1318
}
define internal fastcc void @3(ptr noalias nonnull writeonly %0, i64 %1, ptr %2, i64 %3, i64 %4, ptr %5, i64 %6, i64 %7) nounwind {
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  %9 = icmp slt i64 %4, 1
  br i1 %9, label %10, label %67
10:
  %11 = phi i64 [ 0, %8 ], [ %78, %67 ]
  %12 = add nsw i64 %6, -1
  %13 = and i64 %11, %12
  %14 = icmp slt i64 %13, 0
  %15 = select i1 %14, i64 %6, i64 0
  %16 = getelementptr i64, ptr %5, i64 %13
  %17 = getelementptr i64, ptr %16, i64 %15
  %18 = load i64, ptr %17, align 8
  %19 = icmp eq i64 %18, 0
  br i1 %19, label %47, label %20
20:
  %21 = phi i64 [ %40, %38 ], [ %13, %10 ]
  %22 = icmp slt i64 %21, 0
  %23 = select i1 %22, i64 %6, i64 0
  %24 = getelementptr i64, ptr %5, i64 %21
  %25 = getelementptr i64, ptr %24, i64 %23
  %26 = load i64, ptr %25, align 8
  %27 = add nsw i64 %26, -1
  br i1 %9, label %37, label %28
28:
  %29 = icmp sgt i64 %26, 0
  %30 = select i1 %29, i64 0, i64 %3
  %31 = add i64 %30, %27
  %32 = mul i64 %31, %4
  %33 = getelementptr i64, ptr %2, i64 %32
  br label %80
34:
  br i1 %91, label %37, label %38
35:
  %36 = phi i64 [ %7, %60 ], [ -1, %59 ], [ %27, %37 ]
  tail call fastcc void @1(ptr null)
  store i64 %36, ptr %0, align 8
  ret void
37:
  tail call fastcc void @1(ptr null)
  br label %35
38:
  %39 = add nsw i64 %21, 1
  %40 = and i64 %39, %12
  %41 = icmp slt i64 %40, 0
  %42 = select i1 %41, i64 %6, i64 0
  %43 = getelementptr i64, ptr %5, i64 %40
  %44 = getelementptr i64, ptr %43, i64 %42
  %45 = load i64, ptr %44, align 8
  %46 = icmp eq i64 %45, 0
  br i1 %46, label %49, label %20
47:
  %48 = icmp eq i64 %7, %3
  br i1 %48, label %59, label %51
49:
  %50 = icmp eq i64 %7, %3
  br i1 %50, label %59, label %52
51:
  br i1 %9, label %60, label %52
52:
  %53 = phi i64 [ %13, %51 ], [ %40, %49 ]
  %54 = icmp slt i64 %7, 0
  %55 = select i1 %54, i64 %3, i64 0
  %56 = add i64 %55, %7
  %57 = mul i64 %56, %4
  %58 = getelementptr i64, ptr %2, i64 %57
  br label %93
59:
  tail call fastcc void @1(ptr null)
  br label %35
60:
  %61 = phi i64 [ %13, %51 ], [ %53, %93 ]
  tail call fastcc void @1(ptr null)
  %62 = add nsw i64 %7, 1
  %63 = icmp slt i64 %61, 0
  %64 = select i1 %63, i64 %6, i64 0
  %65 = getelementptr i64, ptr %5, i64 %61
  %66 = getelementptr i64, ptr %65, i64 %64
  store i64 %62, ptr %66, align 8
  br label %35
67:
  %68 = phi i64 [ %78, %67 ], [ 0, %8 ]
  %69 = phi i64 [ %70, %67 ], [ 0, %8 ]
  %70 = add nuw nsw i64 %69, 1
  %71 = shl i64 %69, 3
  %72 = add i64 %71, %1
  %73 = inttoptr i64 %72 to ptr
  %74 = load i64, ptr %73, align 8
  %75 = xor i64 %74, %68
  %76 = mul i64 %75, -7046029254386353131
  %77 = lshr i64 %76, 29
  %78 = xor i64 %77, %76
  %79 = icmp eq i64 %4, %70
  br i1 %79, label %10, label %67
80:
  %81 = phi i1 [ true, %28 ], [ %91, %80 ]
  %82 = phi i64 [ 0, %28 ], [ %83, %80 ]
  %83 = add nuw nsw i64 %82, 1
  %84 = getelementptr i64, ptr %33, i64 %82
  %85 = load i64, ptr %84, align 8
  %86 = shl i64 %82, 3
  %87 = add i64 %86, %1
  %88 = inttoptr i64 %87 to ptr
  %89 = load i64, ptr %88, align 8
  %90 = icmp eq i64 %85, %89
  %91 = and i1 %81, %90
  %92 = icmp eq i64 %4, %83
  br i1 %92, label %34, label %80
93:
  %94 = phi i64 [ 0, %52 ], [ %95, %93 ]
  %95 = add nuw nsw i64 %94, 1
  %96 = shl i64 %94, 3
  %97 = add i64 %96, %1
  %98 = inttoptr i64 %97 to ptr
  %99 = load i64, ptr %98, align 8
  %100 = getelementptr i64, ptr %58, i64 %94
  store i64 %99, ptr %100, align 8
  %101 = icmp eq i64 %4, %95
  br i1 %101, label %60, label %93
}
define internal fastcc void @4(ptr noalias nonnull writeonly %0, ptr readonly %1, ptr readonly %2, i64 %3) nounwind {
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  %5 = getelementptr i8, ptr %1, i64 64
  %6 = load i64, ptr %5, align 8
  %7 = load i64, ptr %1, align 8
  %8 = shl i64 %3, 3
  %9 = mul i64 %8, %7
  %10 = add nsw i64 %9, %6
  %11 = getelementptr i8, ptr %2, i64 8
  %12 = load i64, ptr %11, align 8
  %13 = icmp sgt i64 %7, 3
  br i1 %13, label %14, label %25
14:
  %15 = phi i64 [ %22, %14 ], [ 0, %4 ]
  %16 = shl nsw i64 %15, 3
  %17 = add nsw i64 %16, %10
  %18 = add nsw i64 %16, %12
  %19 = inttoptr i64 %17 to ptr
  %20 = load <4 x i64>, ptr %19, align 8
  %21 = inttoptr i64 %18 to ptr
  store <4 x i64> %20, ptr %21, align 8
  %22 = add nuw nsw i64 %15, 4
  %23 = add nuw nsw i64 %15, 8
  %24 = icmp sgt i64 %23, %7
  br i1 %24, label %25, label %14
25:
  %26 = phi i64 [ 0, %4 ], [ %22, %14 ]
  %27 = and i64 %7, 2
  %28 = icmp eq i64 %27, 0
  br i1 %28, label %37, label %29
29:
  %30 = shl nsw i64 %26, 3
  %31 = add nsw i64 %30, %10
  %32 = add nsw i64 %30, %12
  %33 = inttoptr i64 %31 to ptr
  %34 = load <2 x i64>, ptr %33, align 8
  %35 = inttoptr i64 %32 to ptr
  store <2 x i64> %34, ptr %35, align 8
  %36 = add nsw i64 %26, 2
  br label %37
37:
  %38 = phi i64 [ %36, %29 ], [ %26, %25 ]
  %39 = and i64 %7, 1
  %40 = icmp eq i64 %39, 0
  br i1 %40, label %48, label %41
41:
  %42 = shl i64 %38, 3
  %43 = add i64 %42, %10
  %44 = inttoptr i64 %43 to ptr
  %45 = load i64, ptr %44, align 8
  %46 = add i64 %42, %12
  %47 = inttoptr i64 %46 to ptr
  store i64 %45, ptr %47, align 8
  br label %48
48:
  tail call fastcc void @1(ptr null)
  %49 = getelementptr i8, ptr %2, i64 40
  %50 = load i64, ptr %49, align 8
  %51 = add i64 %50, 8
  %52 = inttoptr i64 %51 to ptr
  store i64 0, ptr %52, align 8
  %53 = load i64, ptr %2, align 8
  %54 = load i64, ptr %11, align 8
  %55 = getelementptr i8, ptr %2, i64 16
  %56 = load i64, ptr %55, align 8
  %57 = getelementptr i8, ptr %2, i64 24
  %58 = load i64, ptr %57, align 8
  %59 = getelementptr i8, ptr %2, i64 32
  %60 = load i64, ptr %59, align 8
  %61 = load i64, ptr %49, align 8
  tail call fastcc void @1(ptr null)
  %62 = inttoptr i64 %53 to ptr
  %63 = tail call i64 %62(i64 %54, i64 %56, i64 %58, i64 %60, i64 %61)
  store i64 %63, ptr %0, align 8
  ret void
}
define internal fastcc void @5(ptr noalias nonnull writeonly %0, ptr %1, ptr readonly %2, i64 %3, ptr %4, ptr %5, i64 %6, ptr %7, ptr writeonly %8, i64 %9) nounwind {
  tail call fastcc void @0(ptr %1)
  tail call fastcc void @0(ptr %4)
  tail call fastcc void @0(ptr %7)
  %11 = icmp slt i64 %3, 1
  br i1 %11, label %12, label %58
12:
  tail call fastcc void @1(ptr %1)
  %13 = add i64 %3, -1
  %14 = icmp slt i64 %13, 1
  br i1 %14, label %56, label %15
15:
  %16 = phi i64 [ %54, %53 ], [ 0, %12 ]
  %17 = phi i64 [ %18, %53 ], [ 1, %12 ]
  %18 = add nuw i64 %17, 1
  %19 = getelementptr i32, ptr %5, i64 %17
  %20 = getelementptr i8, ptr %19, i64 -4
  %21 = load i32, ptr %20, align 4
  %22 = load i32, ptr %19, align 4
  %23 = icmp sgt i32 %21, %22
  br i1 %23, label %24, label %53
24:
  %25 = phi i64 [ %43, %45 ], [ %16, %15 ]
  %26 = phi i64 [ %32, %45 ], [ %17, %15 ]
  %27 = icmp slt i64 %26, 0
  %28 = select i1 %27, i64 %6, i64 0
  %29 = getelementptr i32, ptr %5, i64 %26
  %30 = getelementptr i32, ptr %29, i64 %28
  %31 = load i32, ptr %30, align 4
  %32 = add nsw i64 %26, -1
  %33 = icmp sgt i64 %26, 0
  %34 = select i1 %33, i64 0, i64 %6
  %35 = getelementptr i32, ptr %5, i64 %32
  %36 = getelementptr i32, ptr %35, i64 %34
  %37 = load i32, ptr %36, align 4
  store i32 %31, ptr %36, align 4
  store i32 %37, ptr %30, align 4
  %38 = icmp slt i64 %25, 0
  %39 = select i1 %38, i64 %9, i64 0
  %40 = getelementptr i32, ptr %8, i64 %25
  %41 = getelementptr i32, ptr %40, i64 %39
  %42 = trunc i64 %32 to i32
  store i32 %42, ptr %41, align 4
  %43 = add nsw i64 %25, 1
  %44 = icmp eq i64 %32, 0
  br i1 %44, label %53, label %45
45:
  %46 = icmp slt i64 %26, 2
  %47 = select i1 %46, i64 %6, i64 0
  %48 = getelementptr i8, ptr %29, i64 -8
  %49 = getelementptr i32, ptr %48, i64 %47
  %50 = load i32, ptr %49, align 4
  %51 = load i32, ptr %36, align 4
  %52 = icmp sgt i32 %50, %51
  br i1 %52, label %24, label %53
53:
  %54 = phi i64 [ %16, %15 ], [ %43, %24 ], [ %43, %45 ]
  %55 = icmp eq i64 %18, %3
  br i1 %55, label %56, label %15
56:
  %57 = phi i64 [ 0, %12 ], [ %54, %53 ]
  tail call fastcc void @1(ptr %7)
  tail call fastcc void @1(ptr %4)
  store i64 %57, ptr %0, align 8
  ret void
58:
  %59 = phi i64 [ %60, %58 ], [ 0, %10 ]
  %60 = add nuw nsw i64 %59, 1
  %61 = getelementptr i8, ptr %2, i64 %59
  %62 = load i8, ptr %61, align 1
  %63 = getelementptr i32, ptr %5, i64 %59
  %64 = zext i8 %62 to i32
  store i32 %64, ptr %63, align 4
  %65 = icmp eq i64 %3, %60
  br i1 %65, label %12, label %58
}
define internal fastcc void @6(ptr noalias nonnull writeonly %0, ptr %1, ptr readonly %2, i64 %3, ptr %4, ptr %5, i64 %6, ptr %7, ptr writeonly %8, i64 %9) nounwind {
  tail call fastcc void @0(ptr %1)
  tail call fastcc void @0(ptr %4)
  tail call fastcc void @0(ptr %7)
  %11 = icmp slt i64 %3, 1
  br i1 %11, label %12, label %58
12:
  tail call fastcc void @1(ptr %1)
  %13 = add i64 %3, -1
  %14 = icmp slt i64 %13, 1
  br i1 %14, label %56, label %15
15:
  %16 = phi i64 [ %54, %53 ], [ 0, %12 ]
  %17 = phi i64 [ %18, %53 ], [ 1, %12 ]
  %18 = add nuw i64 %17, 1
  %19 = getelementptr i32, ptr %5, i64 %17
  %20 = getelementptr i8, ptr %19, i64 -4
  %21 = load i32, ptr %20, align 4
  %22 = load i32, ptr %19, align 4
  %23 = icmp sgt i32 %21, %22
  br i1 %23, label %24, label %53
24:
  %25 = phi i64 [ %43, %45 ], [ %16, %15 ]
  %26 = phi i64 [ %32, %45 ], [ %17, %15 ]
  %27 = icmp slt i64 %26, 0
  %28 = select i1 %27, i64 %6, i64 0
  %29 = getelementptr i32, ptr %5, i64 %26
  %30 = getelementptr i32, ptr %29, i64 %28
  %31 = load i32, ptr %30, align 4
  %32 = add nsw i64 %26, -1
  %33 = icmp sgt i64 %26, 0
  %34 = select i1 %33, i64 0, i64 %6
  %35 = getelementptr i32, ptr %5, i64 %32
  %36 = getelementptr i32, ptr %35, i64 %34
  %37 = load i32, ptr %36, align 4
  store i32 %31, ptr %36, align 4
  store i32 %37, ptr %30, align 4
  %38 = icmp slt i64 %25, 0
  %39 = select i1 %38, i64 %9, i64 0
  %40 = getelementptr i32, ptr %8, i64 %25
  %41 = getelementptr i32, ptr %40, i64 %39
  %42 = trunc i64 %32 to i32
  store i32 %42, ptr %41, align 4
  %43 = add nsw i64 %25, 1
  %44 = icmp eq i64 %32, 0
  br i1 %44, label %53, label %45
45:
  %46 = icmp slt i64 %26, 2
  %47 = select i1 %46, i64 %6, i64 0
  %48 = getelementptr i8, ptr %29, i64 -8
  %49 = getelementptr i32, ptr %48, i64 %47
  %50 = load i32, ptr %49, align 4
  %51 = load i32, ptr %36, align 4
  %52 = icmp sgt i32 %50, %51
  br i1 %52, label %24, label %53
53:
  %54 = phi i64 [ %16, %15 ], [ %43, %24 ], [ %43, %45 ]
  %55 = icmp eq i64 %18, %3
  br i1 %55, label %56, label %15
56:
  %57 = phi i64 [ 0, %12 ], [ %54, %53 ]
  tail call fastcc void @1(ptr %7)
  tail call fastcc void @1(ptr %4)
  store i64 %57, ptr %0, align 8
  ret void
58:
  %59 = phi i64 [ %60, %58 ], [ 0, %10 ]
  %60 = add nuw nsw i64 %59, 1
  %61 = getelementptr i32, ptr %2, i64 %59
  %62 = load i32, ptr %61, align 4
  %63 = getelementptr i32, ptr %5, i64 %59
  store i32 %62, ptr %63, align 4
  %64 = icmp eq i64 %3, %60
  br i1 %64, label %12, label %58
}
define i64 @mark_fair(ptr readonly %0, i64 %1, ptr readonly %2, i64 %3, ptr readonly %4, i64 %5, ptr readonly %6, i64 %7, i64 %8, ptr %9, i64 %10, ptr readonly %11, i64 %12, ptr readonly %13, i64 %14, ptr readonly %15, i64 %16, ptr readonly %17, i64 %18, i64 %19, ptr readonly %20, i64 %21, ptr readonly %22, i64 %23, ptr %24, i64 %25, i64 %26, ptr %27, i64 %28, i64 %29, ptr %30, i64 %31, i64 %32, ptr readonly %33, i64 %34, i64 %35, ptr readonly %36, i64 %37, i64 %38, i64 %39, ptr %40, i64 %41, i64 %42, ptr %43, i64 %44, i64 %45, ptr %46, i64 %47, ptr %48, i64 %49, i64 %50, ptr %51, i64 %52, i64 %53, i64 %54, ptr writeonly %55, i64 %56, ptr %57, i64 %58) nounwind {
  %60 = alloca i64, align 8
  %61 = alloca ptr, align 8
  %62 = trunc i64 %54 to i32
  call fastcc void @2(ptr %60, ptr %61, ptr %0, i64 %1, ptr %2, i64 %3, ptr %4, i64 %5, ptr %6, i64 %7, i64 %8, ptr %9, i64 %10, ptr %11, i64 %12, ptr %13, i64 %14, ptr %15, i64 %16, ptr %17, i64 %19, ptr %20, ptr %22, ptr %24, i64 %25, i64 %26, ptr %27, i64 %28, i64 %29, ptr %30, i64 %31, i64 %32, ptr %33, i64 %34, i64 %35, ptr %36, i64 %37, i64 %38, i64 %39, ptr %40, i64 %41, i64 %42, ptr %43, i64 %44, i64 %45, ptr %46, i64 %47, ptr %48, i64 %50, ptr %51, i64 %52, i64 %53, i32 %62, ptr %55, i64 %56, ptr %57)
  %63 = load i64, ptr %60, align 8
  ret i64 %63
}
define noundef i64 @rename_all(ptr readonly %0, i64 %1, i64 %2, ptr readonly %3, i64 %4, i64 %5, ptr %6, i64 %7, i64 %8, ptr writeonly %9, i64 %10, i64 %11) nounwind {
  %13 = alloca i64, align 8
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  %14 = icmp slt i64 %1, 1
  br i1 %14, label %59, label %15
15:
  %16 = getelementptr i32, ptr %6, i64 %8
  %17 = shl i64 %8, 3
  %18 = getelementptr i8, ptr %6, i64 %17
  %19 = icmp slt i64 %4, 1
  br label %46
20:
  %21 = icmp eq i64 %48, %1
  br i1 %21, label %59, label %46
22:
  %23 = phi i64 [ %57, %56 ], [ %44, %27 ]
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  %24 = getelementptr i32, ptr %55, i64 %57
  %25 = trunc i64 %23 to i32
  store i32 %25, ptr %24, align 4
  %26 = icmp eq i64 %4, %58
  br i1 %26, label %20, label %56
27:
  %28 = phi i64 [ %44, %27 ], [ %57, %56 ]
  %29 = phi i64 [ %30, %27 ], [ 0, %56 ]
  %30 = add nuw nsw i64 %29, 1
  %31 = getelementptr i32, ptr %18, i64 %29
  %32 = load i32, ptr %31, align 4
  %33 = sext i32 %32 to i64
  %34 = icmp slt i64 %28, 0
  %35 = select i1 %34, i64 %4, i64 0
  %36 = add i64 %35, %28
  %37 = icmp slt i32 %32, 0
  %38 = select i1 %37, i64 %5, i64 0
  %39 = mul i64 %36, %5
  %40 = getelementptr i32, ptr %3, i64 %39
  %41 = getelementptr i32, ptr %40, i64 %38
  %42 = getelementptr i32, ptr %41, i64 %33
  %43 = load i32, ptr %42, align 4
  %44 = sext i32 %43 to i64
  %45 = icmp eq i64 %51, %30
  br i1 %45, label %22, label %27
46:
  %47 = phi i64 [ 0, %15 ], [ %48, %20 ]
  %48 = add nuw nsw i64 %47, 1
  %49 = mul i64 %47, %2
  %50 = getelementptr i32, ptr %0, i64 %49
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  store i64 0, ptr %13, align 8
  call fastcc void @6(ptr %13, ptr null, ptr readonly %50, i64 %2, ptr null, ptr %16, i64 %8, ptr null, ptr %18, i64 %8)
  %51 = load i64, ptr %13, align 8
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  br i1 %19, label %20, label %52
52:
  %53 = icmp slt i64 %51, 1
  %54 = mul i64 %47, %11
  %55 = getelementptr i32, ptr %9, i64 %54
  br label %56
56:
  %57 = phi i64 [ 0, %52 ], [ %58, %22 ]
  %58 = add nuw nsw i64 %57, 1
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  br i1 %53, label %22, label %27
59:
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  ret i64 0
}
define i64 @nearest(ptr readonly %0, i64 %1, ptr readonly %2, i64 %3, ptr readonly %4, i64 %5, ptr readonly %6, i64 %7, i64 %8, ptr readonly %9, i64 %10, ptr readonly %11, i64 %12, ptr readonly %13, i64 %14, ptr %15, i64 %16, ptr %17, i64 %18, ptr writeonly %19, i64 %20) nounwind {
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  %22 = icmp sgt i64 %14, 0
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  br i1 %22, label %23, label %27
23:
  %24 = icmp eq i64 %8, 0
  %25 = icmp ne i64 %8, -1
  %26 = icmp eq i64 %8, 1
  br label %28
27:
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  br label %243
28:
  %29 = phi i64 [ %112, %111 ], [ 0, %23 ]
  %30 = phi i64 [ %113, %111 ], [ 0, %23 ]
  %31 = phi i64 [ %63, %111 ], [ 0, %23 ]
  %32 = phi i64 [ %115, %111 ], [ 0, %23 ]
  %33 = phi i64 [ %114, %111 ], [ 0, %23 ]
  %34 = icmp slt i64 %32, %14
  br i1 %34, label %35, label %61
35:
  %36 = getelementptr i64, ptr %13, i64 %32
  %37 = load i64, ptr %36, align 8
  %38 = sub i64 %37, %31
  %39 = mul i64 %38, %8
  %40 = icmp slt i64 %39, 1
  br i1 %40, label %61, label %41
41:
  %42 = mul nsw i64 %31, %8
  br label %119
43:
  %44 = select i1 %136, i64 %16, i64 0
  %45 = getelementptr i32, ptr %15, i64 %135
  %46 = getelementptr i32, ptr %45, i64 %44
  %47 = load i32, ptr %46, align 4
  %48 = icmp eq i32 %47, 0
  br i1 %48, label %49, label %56
49:
  store i32 -1, ptr %46, align 4
  %50 = icmp slt i64 %120, 0
  %51 = select i1 %50, i64 %18, i64 0
  %52 = getelementptr i32, ptr %17, i64 %120
  %53 = getelementptr i32, ptr %52, i64 %51
  %54 = trunc i64 %135 to i32
  store i32 %54, ptr %53, align 4
  %55 = add nsw i64 %120, 1
  br label %56
56:
  %57 = phi i64 [ %120, %43 ], [ %55, %49 ], [ %120, %132 ]
  %58 = icmp samesign ugt i64 %121, 1
  br i1 %58, label %119, label %59
59:
  %60 = load i64, ptr %36, align 8
  br label %61
61:
  %62 = phi i64 [ %30, %28 ], [ %30, %35 ], [ %57, %59 ]
  %63 = phi i64 [ %31, %28 ], [ %37, %35 ], [ %60, %59 ]
  %64 = icmp slt i64 %29, %62
  br i1 %64, label %65, label %111
65:
  %66 = phi i64 [ %75, %108 ], [ %29, %61 ]
  %67 = phi i64 [ %109, %108 ], [ %62, %61 ]
  %68 = phi i64 [ %91, %108 ], [ %33, %61 ]
  %69 = icmp slt i64 %66, 0
  %70 = select i1 %69, i64 %18, i64 0
  %71 = getelementptr i32, ptr %17, i64 %66
  %72 = getelementptr i32, ptr %71, i64 %70
  %73 = load i32, ptr %72, align 4
  %74 = sext i32 %73 to i64
  %75 = add i64 %66, 1
  %76 = icmp slt i32 %73, 0
  %77 = select i1 %76, i64 %10, i64 0
  %78 = getelementptr i8, ptr %9, i64 %77
  %79 = getelementptr i8, ptr %78, i64 %74
  %80 = load i8, ptr %79, align 1
  %81 = and i8 %80, 24
  %82 = icmp eq i8 %81, 0
  br i1 %82, label %90, label %83
83:
  %84 = icmp slt i64 %68, 0
  %85 = select i1 %84, i64 %20, i64 0
  %86 = getelementptr i64, ptr %19, i64 %68
  %87 = getelementptr i64, ptr %86, i64 %85
  store i64 %74, ptr %87, align 8
  %88 = add nsw i64 %68, 1
  %89 = icmp eq i64 %88, %20
  br i1 %89, label %243, label %90
90:
  %91 = phi i64 [ %88, %83 ], [ %68, %65 ]
  br i1 %24, label %184, label %162
92:
  %93 = getelementptr i8, ptr %9, i64 %241
  %94 = load i8, ptr %93, align 1
  %95 = and i8 %94, 1
  %96 = icmp eq i8 %95, 0
  br i1 %96, label %105, label %97
97:
  %98 = getelementptr i32, ptr %15, i64 %241
  %99 = load i32, ptr %98, align 4
  %100 = icmp eq i32 %99, 0
  br i1 %100, label %101, label %105
101:
  store i32 %195, ptr %98, align 4
  %102 = getelementptr i32, ptr %17, i64 %197
  %103 = trunc i64 %241 to i32
  store i32 %103, ptr %102, align 4
  %104 = add nuw nsw i64 %197, 1
  br label %105
105:
  %106 = phi i64 [ %197, %97 ], [ %104, %101 ], [ %197, %92 ], [ %197, %240 ]
  %107 = icmp samesign ugt i64 %198, 1
  br i1 %107, label %196, label %108
108:
  %109 = phi i64 [ %67, %184 ], [ %106, %105 ]
  %110 = icmp eq i64 %75, %62
  br i1 %110, label %111, label %65
111:
  %112 = phi i64 [ %29, %61 ], [ %62, %108 ]
  %113 = phi i64 [ %62, %61 ], [ %109, %108 ]
  %114 = phi i64 [ %33, %61 ], [ %91, %108 ]
  %115 = add nuw nsw i64 %32, 1
  %116 = icmp slt i64 %115, %14
  %117 = icmp slt i64 %112, %113
  %118 = select i1 %116, i1 true, i1 %117
  br i1 %118, label %28, label %243
119:
  %120 = phi i64 [ %57, %56 ], [ %30, %41 ]
  %121 = phi i64 [ %123, %56 ], [ %39, %41 ]
  %122 = phi i64 [ %124, %56 ], [ %42, %41 ]
  %123 = add nsw i64 %121, -1
  %124 = add i64 %122, 1
  br i1 %24, label %132, label %125
125:
  %126 = icmp ne i64 %122, -9223372036854775808
  %127 = or i1 %25, %126
  br i1 %127, label %143, label %128
128:
  %129 = load i32, ptr %11, align 4
  %130 = sext i32 %129 to i64
  %131 = sub nsw i64 0, %130
  br label %132
132:
  %133 = phi i64 [ %131, %128 ], [ %159, %143 ], [ 0, %119 ]
  %134 = phi i64 [ 0, %128 ], [ %161, %143 ], [ 0, %119 ]
  %135 = add nsw i64 %134, %133
  %136 = icmp slt i64 %135, 0
  %137 = select i1 %136, i64 %10, i64 0
  %138 = getelementptr i8, ptr %9, i64 %135
  %139 = getelementptr i8, ptr %138, i64 %137
  %140 = load i8, ptr %139, align 1
  %141 = and i8 %140, 3
  %142 = icmp eq i8 %141, 3
  br i1 %142, label %43, label %56
143:
  %144 = sdiv i64 %122, %8
  %145 = srem i64 %122, %8
  %146 = xor i64 %145, %8
  %147 = icmp slt i64 %146, 0
  %148 = icmp ne i64 %145, 0
  %149 = and i1 %148, %147
  %150 = sext i1 %149 to i64
  %151 = add i64 %144, %150
  %152 = freeze i64 %151
  %153 = icmp slt i64 %152, 0
  %154 = select i1 %153, i64 %12, i64 0
  %155 = getelementptr i32, ptr %11, i64 %152
  %156 = getelementptr i32, ptr %155, i64 %154
  %157 = load i32, ptr %156, align 4
  %158 = sext i32 %157 to i64
  %159 = mul nsw i64 %8, %158
  %160 = select i1 %149, i64 %8, i64 0
  %161 = add i64 %160, %145
  br label %132
162:
  %163 = sdiv i64 %74, %8
  %164 = srem i64 %74, %8
  %165 = xor i64 %164, %8
  %166 = icmp slt i64 %165, 0
  %167 = icmp ne i64 %164, 0
  %168 = and i1 %167, %166
  %169 = sext i1 %168 to i64
  %170 = add nsw i64 %163, %169
  %171 = freeze i64 %170
  %172 = icmp slt i64 %171, 0
  %173 = select i1 %172, i64 %1, i64 0
  %174 = getelementptr i64, ptr %0, i64 %171
  %175 = getelementptr i64, ptr %174, i64 %173
  %176 = icmp sgt i64 %165, -1
  %177 = icmp eq i64 %164, 0
  %178 = or i1 %177, %176
  %179 = zext i1 %178 to i64
  %180 = add nsw i64 %163, %179
  %181 = freeze i64 %180
  %182 = icmp slt i64 %181, 0
  %183 = select i1 %182, i64 %1, i64 0
  br label %184
184:
  %185 = phi i64 [ %181, %162 ], [ 1, %90 ]
  %186 = phi ptr [ %175, %162 ], [ %0, %90 ]
  %187 = phi i64 [ %183, %162 ], [ 0, %90 ]
  %188 = load i64, ptr %186, align 8
  %189 = getelementptr i64, ptr %0, i64 %185
  %190 = getelementptr i64, ptr %189, i64 %187
  %191 = load i64, ptr %190, align 8
  %192 = sub i64 %191, %188
  %193 = icmp slt i64 %192, 1
  br i1 %193, label %108, label %194
194:
  %195 = add i32 %73, 1
  br label %196
196:
  %197 = phi i64 [ %67, %194 ], [ %106, %105 ]
  %198 = phi i64 [ %192, %194 ], [ %200, %105 ]
  %199 = phi i64 [ %188, %194 ], [ %201, %105 ]
  %200 = add nsw i64 %198, -1
  %201 = add i64 %199, 1
  br i1 %24, label %202, label %232
202:
  %203 = phi i64 [ %239, %232 ], [ 0, %196 ]
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  %204 = icmp slt i64 %199, 0
  %205 = select i1 %204, i64 %3, i64 0
  %206 = getelementptr i32, ptr %2, i64 %199
  %207 = getelementptr i32, ptr %206, i64 %205
  %208 = load i32, ptr %207, align 4
  %209 = sext i32 %208 to i64
  %210 = icmp slt i32 %208, 0
  %211 = select i1 %26, i1 true, i1 %210
  br i1 %211, label %212, label %213
212:
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  br label %240
213:
  %214 = mul nsw i64 %8, %209
  %215 = select i1 %204, i64 %5, i64 0
  %216 = getelementptr i32, ptr %4, i64 %199
  %217 = getelementptr i32, ptr %216, i64 %215
  %218 = load i32, ptr %217, align 4
  tail call fastcc void @1(ptr null)
  %219 = sext i32 %218 to i64
  %220 = icmp slt i32 %218, 0
  %221 = select i1 %220, i64 %7, i64 0
  %222 = add i64 %221, %219
  %223 = icmp slt i64 %203, 0
  %224 = select i1 %223, i64 %8, i64 0
  %225 = mul i64 %222, %8
  %226 = getelementptr i32, ptr %6, i64 %225
  %227 = getelementptr i32, ptr %226, i64 %203
  %228 = getelementptr i32, ptr %227, i64 %224
  %229 = load i32, ptr %228, align 4
  tail call fastcc void @1(ptr null)
  %230 = sext i32 %229 to i64
  %231 = add nsw i64 %214, %230
  br label %240
232:
  %233 = srem i64 %74, %8
  %234 = xor i64 %233, %8
  %235 = icmp slt i64 %234, 0
  %236 = icmp ne i64 %233, 0
  %237 = and i1 %236, %235
  %238 = select i1 %237, i64 %8, i64 0
  %239 = add i64 %238, %233
  br label %202
240:
  %241 = phi i64 [ %209, %212 ], [ %231, %213 ]
  %242 = icmp sgt i64 %241, -1
  br i1 %242, label %92, label %105
243:
  %244 = phi i64 [ %20, %83 ], [ 0, %27 ], [ %114, %111 ]
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  ret i64 %244
}
declare i64 @llvm.smax.i64(i64, i64)
declare i64 @llvm.smin.i64(i64, i64)
declare void @llvm.memset.p0.i64(ptr writeonly, i8, i64, i1 immarg)
declare i64 @llvm.usub.sat.i64(i64, i64)
